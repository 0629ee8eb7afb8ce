#include "tests/sim/run/old_messages.h"

#include <iterator>

#include "tests/sim/parts/sim_random.h"
#include "tests/sim/server/sim_core.h"

namespace raft {
namespace {

constexpr std::size_t kCopiesMax = 16;  // messages per sender in one draw()
constexpr std::size_t kEchoLengthMax = 32;

Term term_of(const Letter& letter) {
  return claims_in(letter.message, letter.to).term;
}

// REQUIRES: `items` is not empty.
const auto& any_of(const auto& items, Random& random) {
  const auto place = static_cast<std::ptrdiff_t>(random.below(items.size()));
  return *std::next(items.begin(), place);
}

// A message of a recent term is the most likely to be mistaken for a new one.
const auto& recent_or_any_of(const auto& by_term, Random& random) {
  if (random.happens(300)) return any_of(by_term, random);
  auto item = std::prev(by_term.end());
  while (item != by_term.begin() && random.happens(500)) --item;
  return *item;
}

}  // namespace

void OldMessages::add(const Transit& transit) {
  const Letter& letter = *transit.letter;
  ByTerm& of_its_kind = by_receiver_[letter.to][letter.message.index()];
  of_its_kind[term_of(letter)][letter.from].push_back(transit);
  // In a Message, each kind of request is followed by its kind of result.
  const std::size_t kind = letter.message.index();
  if (kind % 2 == 0) awaited_kinds_[letter.from] = kind + 1;
}

std::vector<Transit> OldMessages::draw(NodeId receiver,
                                       bool are_responses,
                                       std::uint64_t seed) const {
  const auto found = by_receiver_.find(receiver);
  if (found == by_receiver_.end()) return {};
  Random random({seed});
  const ByKind& by_kind = found->second;
  std::size_t kind = any_of(by_kind, random).first;
  const auto awaited = awaited_kinds_.find(receiver);
  if (are_responses && awaited != awaited_kinds_.end() &&
      by_kind.contains(awaited->second)) {
    kind = awaited->second;
  }
  const ByTerm& of_a_kind = by_kind.at(kind);
  const BySender& of_a_term = recent_or_any_of(of_a_kind, random).second;
  std::vector<Transit> copies;
  const std::size_t count = random.happens(500) ? 1 : kCopiesMax;
  for (const auto& [sender, messages] : of_a_term) {
    for (std::size_t i = 0; i < count && i < messages.size(); ++i) {
      copies.push_back(any_of(messages, random));
      copies.back().detour = Transit::Detour::kRepeated;
    }
  }
  return copies;
}

void OldMessages::note_delivery(const Transit& transit) {
  if (transit.detour == Transit::Detour::kRepeated) return;
  std::deque<Transit>& last = last_delivered_[transit.letter->to];
  last.push_back(transit);
  if (last.size() > kEchoLengthMax) last.pop_front();
}

std::vector<Transit> OldMessages::draw_echo(NodeId receiver,
                                            std::uint64_t seed) const {
  const auto found = last_delivered_.find(receiver);
  if (found == last_delivered_.end()) return {};
  const std::deque<Transit>& last = found->second;
  const auto first = static_cast<std::ptrdiff_t>(seed % last.size());
  std::vector<Transit> copies(last.begin() + first, last.end());
  for (Transit& copy : copies) copy.detour = Transit::Detour::kRepeated;
  return copies;
}

}  // namespace raft
