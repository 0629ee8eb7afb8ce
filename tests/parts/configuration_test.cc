// Who is in the cluster (§6): one set of members, or two while they change. As
// the command of an entry, a configuration is one text.
#include "raft/configuration.h"

#include <string>
#include <vector>

#include "tests/support/test.h"

namespace raft::configuration_test {

using namespace std::string_literals;

using Ids = std::vector<NodeId>;

NodeAddress member(NodeId id, const std::string& host = "h") {
  const std::string number = std::to_string(id);
  return {
      .id = id, .client = host + ":7" + number, .peer = host + ":8" + number};
}

// From members {1, 2, 3} to {2, 4}. Node 2 moves to another address.
const Configuration kJoint = {.index = 12,
                              .members = {member(1), member(2), member(3)},
                              .new_members = {member(2, "new"), member(4)}};

const Configuration kSingle = {.index = 7, .members = {member(1), member(20)}};

TEST(configuration_is_read_back) {
  for (const Configuration& configuration :
       {Configuration{}, kSingle, kJoint}) {
    CPPUNIT_ASSERT(configuration ==
                   decode_configuration(encode(configuration)));
  }
}

TEST(valid_configuration_has_proper_ids_and_no_empty_c_old) {
  for (const Configuration& valid : {Configuration{}, kSingle, kJoint}) {
    CPPUNIT_ASSERT(valid.is_valid());
  }
  const Configuration empty_c_old{.new_members = {member(1)}};
  const Configuration repeated_id{.members = {member(1), member(1, "other")}};
  const Configuration no_id{.members = {member(1)},
                            .new_members = {member(kNoNode)}};
  for (const Configuration& invalid : {empty_c_old, repeated_id, no_id}) {
    CPPUNIT_ASSERT(!invalid.is_valid());
  }
}

// Files outlive programs: this text must stay readable.
TEST(configuration_is_this_text) {
  CPPUNIT_ASSERT_EQUAL("1:7,1:2,1:1,4:h:71,4:h:81,2:20,5:h:720,5:h:820,"s,
                       encode(kSingle));
}

// A text that can be read is the text of what was read.
TEST(damaged_text_is_no_configuration) {
  const std::string text = encode(kJoint);
  const auto check = [](const std::string& damaged) {
    const auto found = decode_configuration(damaged);
    CPPUNIT_ASSERT(!found || encode(*found) == damaged);
  };
  for (std::size_t at = 0; at < text.size(); ++at) {
    check(text.substr(0, at));
    for (const char other : "0129:,x"s) {
      std::string damaged = text;
      damaged[at] = other;
      check(damaged);
    }
  }
  for (const std::string& other :
       {""s, "x"s, text + "x", text + "1:5,", "1:7,1:2,1:1,1:c,1:p,"s}) {
    CPPUNIT_ASSERT(!decode_configuration(other));
  }
}

// Otherwise a log that deletes its end would keep the wrong ones.
TEST(entry_must_hold_the_configuration_of_its_index) {
  Entry entry{.term = 1,
              .index = 12,
              .command = encode(kJoint),
              .type = EntryType::kConfiguration};
  CPPUNIT_ASSERT(is_known(entry));
  entry.index = 13;
  CPPUNIT_ASSERT(!is_known(entry));
  entry.command = "put";
  CPPUNIT_ASSERT(!is_known(entry));
  entry.type = EntryType::kCommand;
  CPPUNIT_ASSERT(is_known(entry));
}

TEST(all_members_stand_there_once_with_their_newest_addresses) {
  const std::vector<NodeAddress> expected = {
      member(1), member(2, "new"), member(3), member(4)};
  CPPUNIT_ASSERT(expected == kJoint.all());
  CPPUNIT_ASSERT(kSingle.members == kSingle.all());
}

TEST(member_of_either_set_is_contained) {
  for (const NodeId id : {1, 2, 3, 4}) CPPUNIT_ASSERT(kJoint.contains(id));
  CPPUNIT_ASSERT(!kJoint.contains(5));
  CPPUNIT_ASSERT((Ids{1, 3}) ==
                 ids_of(without(kJoint.members, kJoint.new_members)));
}

}  // namespace raft::configuration_test
