// Questions of exams, lectures and forums, and their answers.
//
// The figures and the sections at the ends of tests' names are those of the
// Raft paper.
#include "learn/ask/ask.h"

#include <iterator>
#include <random>
#include <sstream>
#include <string>

#include "tests/support/test.h"

namespace raft::ask_test {

const std::string kFigure7 =
    "S1: 1 1 1 4 4 5 5 6 6 6  S2: 1 1 1 4 4 5 5 6 6  S3: 1 1 1 4 "
    "S4: 1 1 1 4 4 5 5 6 6 6 6  S5: 1 1 1 4 4 5 5 6 6 6 7 7 "
    "S6: 1 1 1 4 4 4 4  S7: 1 1 1 2 2 2 3 3 3 3 3 ";
const std::string kFigure8c = "S1: 1 2 4  S2: 1 2  S3: 1 2  S4: 1  S5: 1 3 ";
const std::string kFigure8e =
    "S1: 1 2 4  S2: 1 2 4  S3: 1 2 4  S4: 1  S5: 1 3 ";

// Checks that the answer, or else the error, starts with `answer`.
void expect(const std::string& answer, const std::string& question) {
  const Answer given = answer_to(question);
  const std::string text = given.error + given.answer + " " + given.why;
  CPPUNIT_ASSERT_EQUAL_MESSAGE(question, answer, text.substr(0, answer.size()));
}

TEST(a_server_with_the_votes_of_a_majority_can_lead_5_4_1) {
  expect("S2, S4 or S5 can lead next.", kFigure7 + "Who can lead without S1?");
  expect("No.", kFigure7 + "S1 crashed. Could S7 become the new leader?");
  expect("S2 or S3 can lead next.",
         "S1: 5 6 7\nS2: 5 8\nS3: 5 8\nWhich servers could win term 9?");
  expect("Yes.", kFigure8c + "Can S5 win from here?");
  expect("No.", kFigure8e + "can s5 win from here");
  expect("Nobody can lead next.",
         "S1: 1 2  S2: 1 2  S3: 1  S1 and S3 are down. Why does nobody lead?");
  expect("S2, S3 and S5.",
         "S1: 1 1 3  S2: 1 1 2  S3: 1 1  S4: 1 1 3 3  S5: 1  "
         "Would S3 vote for S2?");
}

TEST(an_old_entry_on_a_majority_can_be_lost_5_4_2) {
  expect("Yes. S5 has no entry 2 of term 2, and can lead term 5.",
         kFigure8c + "Can entry 2 of term 2 be lost?");
  expect("No.", kFigure8c + "Is entry 2 (term 2) committed?");
  expect("No.", kFigure8c + "Could entry 2 of term 2 have been applied?");
  expect("Yes.", kFigure8c + "Could S2's entry 2 be committed in the future?");
  expect("Yes.", kFigure8e + "Is the entry at index 2 of S1 safe?");
  // The next leader has it, but it is on no majority.
  const std::string half = "S1: 1 1  S2: 1 1  S3: 1  S4: 1 ";
  expect("Yes.", half + "Is entry 2 safe?");
  expect("No.", half + "Is entry 2 committed?");
  expect("Only entry 1 of term 1.", kFigure8c + "Which entries are committed?");
  expect(
      "Every server that is up gets its log. That removes entry 2 of term 3 "
      "and "
      "entry 3 of term 4.",
      kFigure8c + "What is overwritten if S2 becomes leader?");
}

// S2 can lead after S1, who replaces an entry that S4 has.
TEST(an_entry_that_all_next_leaders_have_can_be_lost) {
  const std::string logs =
      "S1: 1 3 3 6  S2: 2 2 4 4  S3: 1 5 7  S4: 1 5  S5:  ";
  expect("Yes.", logs + "Can these logs arise?");
  expect("S1, S3 or S4 can lead next.", logs + "Who can lead?");
  expect("Yes. S2 has no entry 1 of term 1, and can lead term 9.",
         logs + "Can entry 1 of term 1 be lost?");
  expect("Yes.", logs + "Can entry 4 of term 4 still be committed?");
}

TEST(logs_arise_or_not_5_2_5_3) {
  expect("Yes. Each leader", kFigure7 + "Can these logs arise?");
  expect("No.", "S1: 1 1  S2: 2 2  S3: 3 3  Could this state occur?");
  expect("No.", "S1: 1 2  S2: 1 1 2  S3: 1  Are these logs valid?");
  expect("No. The leader of term 4 began with an empty log. But S1, S4 and S5",
         "S1: 1  S2: 4 5  S3: 4 4  S4: 3 3  S5: 1  Can these logs arise?");
  expect("No.", "S1: 1 1 1 3 2 4. Could this log occur?");
  expect("Yes.", "S1: 1 1 2 5 5 9. Could this log occur?");
  // The story is the history that produces the logs, term by term. In each
  // term, it replicates as little as possible.
  const Answer answer = answer_to("S1: 1  S2: 2  S3: 2  Can these logs arise?");
  CPPUNIT_ASSERT(answer.story.at(0).logs == Logs({{1}, {}, {}}));
}

TEST(impossible_logs_name_the_term_that_nobody_can_win_5_4_1) {
  const std::string arise = " Can these logs arise?";
  // S3 can win term 4 with the vote of S1.
  expect("No. The leader of term 3 began with an empty log. But S1 and S3 have",
         "S1: 1  S2: 3  S3: 2 2 4 4" + arise);
  // Term 2 only seems to lack votes: S2 and S3 can get entry 1 later.
  expect("Yes.", "S1: 1  S2: 1  S3: 1  S4: 2  S5:" + arise);
  expect("No. The leader of term 5 ",
         "S1: 1  S2: 1 3  S3: 1 4  S4: 2  S5: 5" + arise);
}

TEST(an_answer_with_all_entries_says_all_and_not_only) {
  expect("All: entry 1 of term 1 and entry 2 of term 1.",
         "S1: 1 1  S2: 1 1  S3: 1  Which entries are safe?");
}

// S5 and S4 lead first, and leave S2 and S5 with less than S1 has.
TEST(the_third_leader_can_have_what_two_before_it_lack) {
  const std::string logs = "S1: 1 1 1  S2: 1 2  S3: 1 2  S4: 1 2 2  S5: 3 3 ";
  expect("Yes. S1 has entry 3 of term 1, and can lead term 6.",
         logs + "Can entry 3 of term 1 still be committed?");
}

// S5 leads first, and leaves S2, S4 and S7 with less than S1 has. With so many
// servers, that is one of thousands of ways in which its term can end.
TEST(an_entry_that_five_of_seven_servers_have_can_be_lost) {
  const std::string logs =
      "S1: 2 5 5  S2: 2 2 8 8 8  S3:  S4: 2 2 8 8 9  S5: 2 2 4 4 7  S6: 2 2 "
      "S7: 2 2 8 ";
  expect("Yes.", logs + "Can these logs arise?");
  expect("No. S1 has no entry 2 of term 2, and can lead term 11.",
         logs + "Is entry 2 of term 2 safe?");
  expect("Yes. S1 has entry 3 of term 5, and can lead term 11.",
         logs + "Can entry 3 of term 5 still be committed?");
}

// S4, S3 and S2 lead first. Each leaves S5 to S8 with an earlier last term.
TEST(the_fourth_leader_can_have_what_three_before_it_lack) {
  const std::string logs =
      "S1: 2  S2: 1 4  S3: 3 6  S4: 5 8  S5: 7 9  S6: 7 9  S7: 7 9  S8: 7 9 "
      "S9: ";
  const std::string question = "can entry 1 of term 2 still be committed?";
  expect("Yes.", logs + "Can these logs arise?");
  expect("Yes. S1 has entry 1 of term 2, and can lead term 13.",
         logs + question);
  expect("Yes. S1 has entry 1 of term 2, and can lead term 14.",
         logs + "After S5 has led, " + question);
}

// Eight logs that all conflict can overwrite each other in too many ways.
TEST(a_search_that_gives_up_claims_only_what_needs_no_search) {
  const std::string logs =
      "S1: 2 3 4 5 6 30  S2: 2 3 4 5 7 31  S3: 2 3 4 8 32  S4: 2 3 9 33 "
      "S5: 2 10 34  S6: 2 11 12 13 35  S7: 2 11 12 14 36  S8: 2 11 15 37 ";
  expect(kTakesTooLong,
         logs + "S9: 1  Can entry 1 of term 1 still be committed?");
  expect("Yes. All servers have it", logs + "S9: 2 16 38  Is entry 1 safe?");
}

TEST(a_search_that_finds_no_violation_names_its_limit) {
  expect("Nothing. The search looks up to 3 leaders ahead, and has found no",
         kFigure8c + "What can go wrong?");
}

TEST(what_forums_ask_about_figure_8) {
  const std::string now = "S1 leads term 4 now. May it commit entry 2?";
  expect("No. S1, S2 and S3 have it, a majority. But", kFigure8c + now);
  expect("Yes.", kFigure8e + now);
  expect(
      "S3 can commit a new entry.",
      "S1: 1 2  S2: 1 2  S3: 1 3  S4: 1 3  S5: 1  S1 and S2 are cut off from "
      "the others. S1 leads term 2. S3 leads term 3. Who can commit?");
  expect("Yes. ", kFigure8c + "After S3 has led, can S4 still win?");
  expect("S4 can't lead next.", kFigure8c + "After S4 has led, who can lead?");
  expect("3.", kFigure8e + "What is the highest commit index S2 can have?");
  expect("1.", kFigure8e + "What is the highest commit index S5 can have?");
  expect("Yes.", kFigure8e + "Was the client of entry 2 of term 2 answered?");
  expect("No.", kFigure8e + "Will entry 2 of term 3 survive?");
  expect("No. S1, S4 and S5 have it. But a majority has voted in a later term",
         "S1: 1  S2:  S3: 2  S4: 1  S5: 1  S1 leads term 1. Can it commit "
         "entry 1 of term 1?");
  // S1 may have acknowledged the entry before it won a later term.
  expect("Yes.",
         "S1: 1 1 3  S2: 1  S3: 1 1  S3 leads term 1. Can it commit entry 2?");
  const std::string lost =
      "Every server that is up gets its log. That removes entry 2 of term 3.";
  expect(lost, kFigure8e + "What if S2 leads?");
  expect(lost, kFigure8e + "What if S2 leads term 5?");
}

// S3 was up when it got its log, and can come back and lead.
TEST(a_server_that_is_down_may_come_back) {
  const std::string logs =
      "S1: 1 2  S2: 1 2  S3: 1  S4: 1  S5: 1  S3 and S4 are down. ";
  expect("S1 or S2 can lead next.", logs + "Who can lead?");
  expect("Yes. S3 has no entry 2 of term 2, and can lead term 3.",
         logs + "Can entry 2 be lost?");
  CPPUNIT_ASSERT(answer_to(logs + "Can these logs arise?").answer == "Yes.");
  const Answer answer = answer_to(logs + "Can S3 win?");
  CPPUNIT_ASSERT_EQUAL(std::string("S3 is down."), answer.parts[0].why);
  // S1 is not reached, so the list of entries that disappear is empty.
  const std::string up = "S1: 1 2  S2: 1  S3: 1  S1 is down. ";
  CPPUNIT_ASSERT(answer_to(up + "What if S3 leads?").entries.empty());
}

TEST(a_named_leader_must_have_been_able_to_win_5_2_5_4_1) {
  const std::string who = "Who can commit?";
  expect("S5 can commit", kFigure8c + "S5 leads term 5. " + who);
  expect("That can't arise. S2 lacks an entry of term 4",
         kFigure8c + "S2 leads term 4. " + who);
  expect("That can't arise. A term has one leader",
         kFigure8c + "S1 leads term 5. S2 leads term 5. " + who);
  expect("That can't arise. The leader of term 5 began with one entry.",
         kFigure8e + "S4 leads term 5. " + who);
  // Without S1, S3 gets only its own vote.
  expect("That can't arise. The leader of term 3",
         "S1: 1 2  S2: 1 1  S3: 1  S1 leads term 2. S3 leads term 3. " + who);
}

TEST(only_members_lead_6) {
  expect("S1 can lead next.",
         "S1: 1 2  S2: 1  S3: 1 2 2  The members change from S1 and S2 to S1. "
         "Who can lead?");
  expect("S1 can lead next.",
         "S1: 1  S2: 1  The members change from S1 to S1. After S1 has led: "
         "Who can lead?");
}

TEST(a_server_alone_leads) {
  expect("S1 can lead next.", "S1: 1  Who can lead?");
}

// Each first text is understood as the second.
TEST(people_ask_in_their_own_words) {
  const std::pair<const char*, const char*> texts[] = {
      {"why can't node1 win?", "Can S1 lead next?"},
      {"If S1 crashes, which servers could become the new leader?",
       "S1 is down. Who can lead next?"},
      {"S1 is isolated. Can it win an election?",
       "S1 is cut off from the others. Can S1 lead next?"},
      {"S1 leads term 4, S3 leads term 5. Which leader can commit?",
       "S1 leads term 4. S3 leads term 5. Who can commit a new entry?"},
      {"Can S1 win after S2 has led?", "After S2 has led: Can S1 lead next?"},
      {"Could any server have already executed entry 2 of term 2?",
       "Could entry 2 of term 2 already have been applied?"},
      {"Why isn't the last entry of S1 safe", "Is entry 3 of term 4 safe?"},
      {"Can a committed entry be lost?", "What can go wrong?"},
      {"Does S3 vote for S1?", "Who votes for S1?"},
      {"Would S2 grant its vote to S3?", "Who votes for S3?"},
      {"Is index 2 committed?",
       "Which entries at index 2 may already have been applied?"},
      {"Is S1's 3rd entry safe?", "Is entry 3 of term 4 safe?"},
      {"Can S5 lose entry 2?", "Can entry 2 of term 3 be lost?"},
      {"Can S1 win the next election?", "Can S1 lead next?"},
      {"Can entry 3 of term 4 be executed already?",
       "Could entry 3 of term 4 already have been applied?"},
      {"Can the client of entry 3 of term 4 be answered already?",
       "Could the client of entry 3 of term 4 already have a response?"},
      {"What is the highest commit index of S2?",
       "What is the highest possible commit index of S2?"},
      {"The members change from S1 to S2, and all have C_old,new. Who can lead "
       "next?",
       "The members change from S1 to S2, and C_old,new is in force. Who can "
       "lead next?"}};
  for (const auto& [text, known] : texts) {
    Question read;
    const std::string error = read_question(kFigure8c + text, read);
    CPPUNIT_ASSERT_EQUAL(std::string(known),
                         error.empty() ? text_of(read) : "");
  }
}

// A question that may mean something else is rejected. The error quotes the
// unclear word, and suggests a question that works.
TEST(an_unclear_question_is_rejected_with_a_suggestion) {
  expect("Is 13 one term?", "S1: 12 S2: 13 S3: 1 Who wins?");
  const std::string unknown = "I don't understand ";
  expect("There is no log of S7.", kFigure8c + "Can S7 win?");
  expect(unknown + "\"2\"", kFigure8c + "\n2. Who can win?");
  expect(unknown + "\"5\"", kFigure8c + "Can S5 5 win?");
  expect(unknown + "\"A\"", kFigure8c + "Can A win?");
  expect(unknown + "\"can't\"", kFigure8c + "Who can't win?");
  expect(unknown + "\"doesn't\"", kFigure8c + "Why doesn't S4 win?");
  expect(unknown + "\"3rd\"", kFigure8c + "Can the 3rd win?");
  expect(unknown + "\"both\"", kFigure8c + "Can S1 and S2 both lead?");
  expect("I can't answer this question.", kFigure8c + "Who is the leader?");
  expect(
      "This question can't be combined with a current leader. Try: Who can "
      "lead next?",
      kFigure8c + "S1 leads term 4. Who can win?");
  std::istringstream questions(R"(Did S4 vote for S5?
Who does S4 vote for?
Who is the leader?
Who leads after S3?
Who can lead term 7?
Who can't lead?
When can S5 win?
Can S4 ever win?
Can S5 win only if S1 is down?
S1 isn't down. Who can lead?
S1 or S2 is down. Who can lead?
S1 and S2 are cut off. Who can lead?
Can S1 lead before S3?
Could S1 have been leader before?
Will S1 vote for S3 and S4?
Is it guaranteed that S1 wins?
Would S4 vote for it?
Can server A win?
Is S1 safe?
Is entry 0 safe?
Are entry 1 and entry 2 safe?
Will entry 2 be committed?
Which entries are not committed?
Can entry 2 of term 2 be committed now?
Can entry 2 of term 2 be already committed?
Can entry 3 still be executed?
Can entry 3 be executed from here?
Can entry 3 be executed again?
S1 leads term 4. Can S1 still commit entry 2?
After S2 has led, S3 crashes. Who can lead?
Can entry 2 of term 2 be committed by S1?
Is entry 2 of term 2 safe for S1?
Can committed entry 2 be lost?
S1 leads. Can it commit entry 2?
S1 leads term 4. Is entry 2 committed?
S1 leads term 4. Which entries of S5 can it commit?
What happens to S2?
Which of these logs can arise?)");
  for (std::string question; std::getline(questions, question);) {
    const std::string error = answer_to(kFigure8c + question).error;
    CPPUNIT_ASSERT_MESSAGE(question, !error.empty());
    const std::string known = error.substr(error.find(" Try: ") + 6);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        error, std::string(), answer_to(kFigure8c + known).error);
  }
}

// A suggestion keeps the topic, the server or entry, and the conditions.
TEST(a_refusal_suggests_the_question_that_was_meant) {
  const std::pair<const char*, const char*> texts[] = {
      {"Did S4 vote for S5?", "Who votes for S5?"},
      {"Will S4 reject a request from S3?", "Who votes for S3?"},
      {"Can S2 get a vote from S4?", "Who votes for S2?"},
      {"Was index 3 committed?",
       "Could entry 3 of term 4 already have been applied?"},
      {"Will entry 2 of S5 ever be committed?",
       "Can entry 2 of term 3 still be committed?"},
      {"Could anybody overwrite entry 2 of term 2?",
       "Can entry 2 of term 2 be lost?"},
      {"Can S1 commit entry 2?",
       "S1 leads term 4. Can S1 commit entry 2 of term 2 now?"},
      {"What is the commit index of S3?",
       "What is the highest possible commit index of S3?"},
      {"S1 is isolated. Does S5 have a chance?",
       "S1 is cut off from the others. Can S5 lead next?"},
      {"S1 leads term 4. Is entry 3 safe?", "Is entry 3 of term 4 safe?"},
      {"Are such logs plausible?", "Can these logs arise?"}};
  for (const auto& [text, meant] : texts) {
    const std::string error = answer_to(kFigure8c + text).error;
    CPPUNIT_ASSERT_MESSAGE(text + (": " + error),
                           error.ends_with(" Try: " + std::string(meant)));
  }
}

// The parser terminates on any input, and understands its own suggestions.
TEST(random_words_are_read_or_get_a_suggestion_that_works) {
  std::istringstream all(
      "S1 S2 S5 S9 0 2 3rd 99999999 entry index term last of for commit "
      "committed vote lead leads led after down isolated lost safe can is who "
      "what if it and can't für ? . :");
  const std::vector<std::string> words(std::istream_iterator<std::string>(all),
                                       {});
  for (unsigned seed = 1; seed <= 150; ++seed) {
    std::mt19937 random(seed);
    std::string text = kFigure8c + "\n";
    for (auto count = 1 + random() % 7; count > 0; --count)
      text += words[random() % words.size()] + " ";
    Question read, again;
    const std::string error = read_question(text, read);
    if (error.empty() || error.starts_with("Draw the logs")) continue;
    const std::size_t at = error.find(" Try: ");
    CPPUNIT_ASSERT_MESSAGE(text + error, at != std::string::npos);
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        text,
        std::string(),
        read_question(text_of(read.logs) + error.substr(at + 6), again));
  }
}

TEST(logs_are_read_as_people_write_them) {
  for (const char* logs :
       {"S1: 1 12  S2:  S3: 3",
        "s1 = [1, 12]; s2 = []; s3 = [3]",
        "\uFEFFServer 1:\t1\t12\r\nServer 2:\r\nServer 3:\t3",
        "NODE1: 1 | 12\nNODE2:\nNODE3: 3\n\n",
        "S1:1,12,-S2:-S3:3,-"}) {
    Question read;
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        logs,
        std::string(),
        read_question(logs + std::string(" Who wins?"), read));
    CPPUNIT_ASSERT(read.logs == Logs({{1, 12}, {}, {3}}));
  }
}

// Tries each type of question (kWhatGoesWrong is the last), after each
// condition that it allows: a membership change, a partition ("cut"), a current
// leader, or an earlier one ("after"). An added word, here the meaningless
// "frobs", may change the meaning, so it must cause an error.
TEST(every_standard_wording_is_parsed_and_an_extra_word_is_rejected) {
  const Logs logs = {{1, 1, 2, 2}, {1, 1, 2}, {1, 3}};
  for (int asks = 0; asks <= static_cast<int>(Asks::kWhatGoesWrong); ++asks) {
    for (const std::string said : {"", "members", "cut", "leads", "after"}) {
      Question asked{.logs = logs, .down = {2}, .asks = Asks(asks)};
      if (!allows_condition(asked.asks, said)) continue;
      if (said == "members") asked.members = {{1, 2}, {1, 2, 3}};
      if (said == "cut") asked.apart = {2, 3};
      if (said == "after") asked.after = 3;
      if (said == "leads" || asked.asks == Asks::kLeaderCommitsEntry)
        asked.leads = {{1, 4}};
      for (const EntryId entry : {EntryId{}, {2, 1}, {0, 2}}) {
        if (is_about_entries(asked.asks)) asked.entry = entry;
        if (entry.index > 0 && asked.asks == Asks::kLead) asked.server = 2;
        if (needs_server(asked.asks)) asked.server = 3;
        const std::string text = text_of(asked);
        Question read, changed;
        CPPUNIT_ASSERT_EQUAL_MESSAGE(
            text, std::string(), read_question(text_of(logs) + text, read));
        CPPUNIT_ASSERT_EQUAL(text, text_of(read));
        for (std::size_t at = text.find(' '); at < text.size();
             at = text.find(' ', at + 1)) {
          std::string longer = text_of(logs) + text;
          longer.insert(text_of(logs).size() + at, " frobs");
          CPPUNIT_ASSERT(!read_question(longer, changed = {}).empty());
        }
      }
    }
  }
}

}  // namespace raft::ask_test
