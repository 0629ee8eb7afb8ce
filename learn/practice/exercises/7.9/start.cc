void RaftNode::store_chunk(const InstallSnapshot& args) {
  const EntryId last = last_entry_of(args);
  if (last != incoming_.last) {  // Another snapshot: start over.
    incoming_ = {.term = args.term, .last = last, .offset = 0};
    chunk_.reset();
  }
  // One chunk at a time waits for the disk, and none follows the last.
  if (chunk_ || incoming_.is_complete) return;
  chunk_ = SnapshotChunk{.last = last,
                         .offset = args.offset,
                         .data = args.data,
                         .done = args.done};
  incoming_.offset += args.data.size();
  incoming_.is_complete = args.done;
}
