// A command as the text that travels between nodes, and back.
#include <vector>

#include "store/kv_store.h"
#include "tests/support/test.h"

namespace raft::kv_store_text_test {

const std::string kPut = encode({.key = "key", .value = "value"});
const std::string kDelete =
    encode({.operation = Operation::kDelete, .key = "key"});

std::vector<std::string> texts() {
  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) {
    every_byte += static_cast<char>(byte);
  }
  return {"",
          "k",
          "0",
          "3:put,",
          ",",
          ":",
          "1:k,1:v,",
          "\n",
          "\"",
          "naïve ключ 鍵 \xF0\x9F\x94\x91",
          std::string("\0", 1),
          every_byte,
          std::string(100'000, ',')};
}

// The texts contain what the encoding itself is made of, and any byte.
TEST(each_command_survives_whatever_its_texts_contain) {
  for (const std::string& text : texts()) {
    for (const std::string& other : texts()) {
      const Command put{.key = text, .value = other};
      const Command removal{.operation = Operation::kDelete, .key = text};
      const Command create{
          .operation = Operation::kCas, .key = text, .value = other};
      const Command replace{.operation = Operation::kCas,
                            .key = "k",
                            .value = text,
                            .expected = other};
      for (const Command& command : {put, removal, create, replace}) {
        CPPUNIT_ASSERT(decode(encode(command)) == command);
      }
    }
  }
}

TEST(a_text_that_is_cut_short_is_no_command) {
  for (const std::string& text : {kPut, kDelete}) {
    for (std::size_t size = 0; size < text.size(); ++size) {
      CPPUNIT_ASSERT(decode(text.substr(0, size)) == std::nullopt);
    }
  }
}

// netstrings_test.cc has all that is no list of texts.
TEST(a_text_of_another_form_is_no_command) {
  for (const std::string text : {"",
                                 "put k v",
                                 "0:,",
                                 "3:put,",
                                 "3:get,1:k,",
                                 "3:PUT,1:k,1:v,",
                                 "3:put,1:k,1:v,1:w,",
                                 "3:cas,1:k,",
                                 "3:cas,1:k,1:v,1:w,1:x,",
                                 "6:delete,1:k,1:v,1:w,",
                                 "6:delete,"}) {
    CPPUNIT_ASSERT_MESSAGE(text, decode(text) == std::nullopt);
  }
}

}  // namespace raft::kv_store_text_test
