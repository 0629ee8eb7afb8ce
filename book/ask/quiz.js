// The quiz. The C++ of learn/ask/quiz.h generates each question from a level and a seed, and judges
// the learner's answer. kinds.js chooses the next level.
import {$, button, tag} from "../live/dom.js";
import {STAGES} from "../live/stages.js";
import {show} from "./answers.js";
import {ask} from "./asker.js";
import {addressOf, drawLogs} from "./drawing.js";
import {KINDS, kindOf, recordAnswer, levelOf, score, showResults} from "./kinds.js";
import {countAnswer} from "./on_path.js";

// A link names the edition (version) of the generator, because another edition makes another
// question from the same seed.
const EDITION = 3, SEED_MAX = 1e9;

// Returns whether the choices are words or numbers, and not servers or entries to click in the
// logs.
const areWords = (choices) => /^(Yes|\d+)$/.test(choices[0]);

function drawHeading({question, choices, chapter, hint}, kind) {
  const select = tag("select");
  select.setAttribute("aria-label", "Topic");
  for (const name in KINDS) tag("option", KINDS[name].name, "", select).value = name;
  select.value = kind;
  select.onchange = () => quiz(levelOf(select.value));
  $("score").replaceChildren(select, ` ${score()}`);
  tag("a", `Chapter ${chapter}`, "", $("score")).href = `../${STAGES[chapter].stage}/README.html`;
  $("question").textContent = question;
  $("hint").textContent = `${hint} Each row is a server's log, and shows the terms of its entries.${
    areWords(choices) ? "" : " Select all that apply, possibly none."}`;
}

/** Asks a question of this level. @type {(level?: number, seed?: number, edition?: number) => Promise<void>} */
export async function quiz(level = levelOf("lead"), seed = 0, edition = 0) {
  if (seed && edition !== EDITION) {
    show({error: "This link is from another edition of the quiz",
      why: "Press “Raft asks you” for a new question."});
    return;
  }
  const name = `quiz ${level} ${seed || 1 + Math.floor(SEED_MAX * Math.random())}`;
  const question = await ask(name), {logs, choices} = question, chosen = new Set(), kind = kindOf(level);
  if (question.error) {
    show(question);
    return;
  }
  history.replaceState(null, "", `?#${name.replaceAll(" ", "-")}-${EDITION}`);
  $("told").hidden = true;
  drawHeading(question, kind);
  const askNext = async (next) => {
    if (!next) return showResults(askNext);
    await quiz(levelOf(next));
    $("question").focus();
  };

  const judge = async (words) => {
    const verdict = await ask(`${name}: ${words.join(" ")}`), isRight = verdict.is_right;
    const said = isRight ? "✓ Right" : "✗ Not quite", more = tag("p", "", "row");
    const next = recordAnswer(kind, isRight);
    countAnswer();
    drawHeading(question, kind);
    for (const one of $("drawn").querySelectorAll("button")) {
      const isCorrect = verdict.right.includes(one.dataset.word);
      one.disabled = true;
      if (isCorrect || chosen.has(one.dataset.word)) {
        one.classList.add(isCorrect ? "right" : "wrong");
      }
    }
    $("buttons").replaceChildren();
    show(verdict, /*rule=*/"", /*isPlayed=*/!isRight);  // A mistake also plays an election, if any.
    $("told").prepend(tag("h2", said, isRight ? "good" : "bad"), more);
    $("heard").prepend(`${said}. `);
    more.append(button("Next question", () => askNext(next), "go"),
      Object.assign(tag("a", "Ask about these logs", "button"), {href: `#${addressOf(logs, verdict.question)}`}),
      button("Show my results", () => showResults(askNext)));
    more.firstChild.focus({preventScroll: true});
  };
  const submit = button("None of them", () => judge([...chosen]), "go");
  // Returns a toggle button if `word` is a choice: "S1", or "2/3" for entry 2 of term 3.
  const choice = (text, word) => {
    if (!choices.includes(word)) return tag("span", text);
    const one = button(text, () => {
      if (!chosen.delete(word)) chosen.add(word);
      for (const same of document.querySelectorAll(`[data-word="${word}"]`)) {
        same.setAttribute("aria-pressed", String(chosen.has(word)));
      }
      submit.textContent = chosen.size ? "Check" : "None of them";
    });
    one.dataset.word = word;
    one.setAttribute("aria-pressed", "false");
    return one;
  };
  drawLogs($("drawn"), logs, {...question, server: (server) => choice(server, server),
    entry: (term, at) => choice(term, `${at + 1}/${term}`)});
  $("buttons").replaceChildren(...areWords(choices)
    ? choices.map((word) => button(word, () => judge([word]))) : [submit]);
}
