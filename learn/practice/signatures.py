"""Recognizes a course function that a file in mine/ has under an outdated signature.

Such a function is still the learner's solution: its exercise keeps the tick, and gets no starting
code beside it. It does not compile until the learner has corrected the signature.
"""
from __future__ import annotations

from learn.practice import functions

# Each outdated signature that a stored file may have, and the current one.
_CURRENT = {
    "std::optional<Record> record_at(std::string_view data, FilePosition position)":
        "std::optional<Record> record_at(std::string_view data, FilePosition position, "
        "std::uint64_t start)",
    "bool RaftNode::needs_snapshot(const Progress& progress) const":
        "bool Progress::needs_snapshot(const RaftLog& log) const",
    "EntryId RaftNode::previous_entry(const Progress& progress) const":
        "EntryId Progress::previous_entry(const RaftLog& log) const",
    "void RaftNode::receive(const InstallSnapshot& args)":
        "void RaftNode::store_chunk(const InstallSnapshot& args)",
    "bool RaftNode::change_members(std::vector<NodeAddress> members)":
        "bool RaftNode::change_members(const std::vector<NodeAddress>& members, "
        "bool have_moved)",
    "bool RaftNode::must_ignore(const RequestVote& args) const":
        "bool RaftNode::must_reject(const RequestVote& args) const",
    "void Replica::count_seconds()": "void Extras::count_seconds()",
}
_CURRENT_BY_KEY = {functions.key_of(outdated): current for outdated, current in _CURRENT.items()}


def correction_of(function: functions.Function) -> str | None:
    """Returns the current signature of a function that has an outdated one; else None."""
    return _CURRENT_BY_KEY.get(function.key)


def current_key(function: functions.Function) -> str:
    """Returns the key that the function has with its current signature."""
    return functions.key_of(correction_of(function) or function.signature)
