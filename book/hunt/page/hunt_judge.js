// Judges the tests that a learner has written for a hunt: they must pass on each correct core (a
// variant of the code under test), and find the bug of each faulty core. A trial is the result of
// one test on one core: see hunt_program.js.
//
// This file follows learn/hunts/judge.py step by step, and uses its sentences. agreement_test.py
// checks that both give the same verdicts.

// Limits on the output that a verdict quotes. The first objection may quote STEP_LINES_MAX lines,
// to show the steps that led to a failure; later ones are cut to LINES_MIN. CALLS_MAX is in stack
// frames, and LINE_MAX in characters.
const LINES_MAX = 24, LINES_MIN = 3, STEP_LINES_MAX = 100, CALLS_MAX = 3, LINE_MAX = 300;
const LONG_NUMBER = /\b(?:\d[\d']{8,}|0[xX][\da-fA-F']{7,})/g;

const indented = (lines) => lines.filter((line) => line.trim()).map((line) => `  ${line}`)
  .map((line) => line.length > LINE_MAX ? `${line.slice(0, LINE_MAX)}…` : line).join("\n");

/** Returns a trial's values for the placeholders of a sentence. Backticks mark code. */
function fieldsOf({title, said, lines}, linesMax = LINES_MAX) {
  const calls = lines.slice(0, CALLS_MAX).map((line) => `line ${line}`).join(", called from ");
  return {title: `\`${title}\``, where: calls && `, at ${calls}`,
    said: indented(said.split("\n").slice(-linesMax))};
}

const testsOf = (trials) => trials.map(({test}) => test);

/**
 * A verdict has `parts`, its paragraphs. Each has a `text`, and a `kind`: "objection", a bug
 * that is "found" or "hidden", a "remark", or the "total".
 */
export class Judge {
  /** `hunt` is an element of hunts.json, and `words` is hunt/words.json: see tables.py. */
  constructor(hunt, words) {
    this.hunt = hunt;
    this.words = words;
  }

  /** Returns the verdict to show before a run. `isDone`: an earlier visit has finished the hunt. */
  beforeAnyRun(isDone) {
    const {bugs} = this.hunt;
    return {isDone, parts: isDone ? [this.total(bugs.length, true)]
      : [...bugs.map((bug, i) => this.bugResult(bug, i + 1, [])),
        {kind: "total", text: `${bugs.length} bugs to find`}]};
  }

  /** Returns the verdict on tests that don't compile. `said` is the compiler's output. */
  onErrors(said) {
    return this.refusal("does_not_compile", {said: indented(said.split("\n").slice(0, LINES_MAX))});
  }

  /** Runs the tests, and returns the verdict. `programs` has a Program for each core's name. */
  async onTests(programs) {
    // `course` is the course's own core. tests() only lists the tests.
    const {bugs} = this.hunt, {tests, failure} = await programs.course.tests();
    if (failure) return this.refusal("ends_early", fieldsOf(failure));
    const {valid, objections} = await this.validate(programs, tests);
    const all = await Promise.all(bugs.map(({core}) => programs[core].run(testsOf(valid))));
    const copied = this.copiedChecksums(all), counts = ({test}) => !copied.has(test);
    objections.push(...copied.values());
    const trialsByBug = all.map((trials) => trials.filter(counts));
    const bugParts = bugs.map((bug, i) => this.bugResult(bug, i + 1, trialsByBug[i]));
    const failing = testsOf(trialsByBug.flat().filter(({hasPassed}) => !hasPassed));
    // An idle test is valid, but finds no bug.
    const idle = valid.filter(counts).filter(({test}) => !failing.includes(test));
    const count = bugParts.filter(({kind}) => kind === "found").length;
    const isDone = count === bugs.length && !objections.length;
    return {isDone, parts: [
      ...objections.map((text, i) =>
        ({kind: "objection", text: i ? text.split("\n").slice(0, LINES_MIN).join("\n") : text})),
      ...bugParts, ...await this.remarksOnIdle(programs.course, idle), this.total(count, isDone)]};
  }

  /**
   * Returns the sentence `name`. Its placeholders are filled from `fields`, or else from the hunt.
   */
  say(name, fields = {}) {
    return this.words.sentences[name].replace(/{(\w+)}/g, (_, field) => fields[field] ?? this.hunt[field]);
  }

  total(count, isDone) {
    return {kind: "total",
      text: this.say("found", {count, all: this.hunt.bugs.length}) + (isDone ? this.say("done") : "")};
  }

  refusal(name, fields) {
    return {isDone: false, parts: [{kind: "objection", text: this.say(name, fields)}]};
  }

  /**
   * A test is valid if it passes on all correct cores. Returns the trials of the valid tests on the
   * course's core, and an objection to each other test.
   */
  async validate(programs, tests) {
    const first = await programs.course.run(tests), {right, settles} = this.hunt;
    let valid = first.filter(({hasPassed}) => hasPassed);
    const objections = first.filter(({hasPassed}) => !hasPassed).map((one) => this.whyInvalid(one));
    // The tests of a hunt that `settles` must also pass in the mode "announce".
    const others = Object.entries(right).map(([core, difference]) => [core, difference, "run"]);
    if (settles) others.push(["course", this.say("announcing"), "announce"]);
    for (const [core, difference, mode] of others) {
      for (const trial of await programs[core].run(testsOf(valid), mode)) {
        if (trial.hasPassed) continue;
        valid = valid.filter(({test}) => test !== trial.test);
        const fields = fieldsOf(trial, STEP_LINES_MAX);
        objections.push(this.say("too_strict", {...fields, where: fields.where.slice(1), difference}));
      }
    }
    return {valid, objections};
  }

  whyInvalid(trial) {
    const fields = fieldsOf(trial, STEP_LINES_MAX);
    if (trial.isAssertion) return this.say("fails", fields);
    // `exhausted` maps the message of an exceeded limit, such as CPU time, to its explanation.
    const [, fate] = Object.entries(this.words.exhausted).find(([sign]) => trial.said.includes(sign)) || [];
    if (fate) return this.say("too_slow", {...fields, fate});
    return this.say("crashes", fields) + (trial.said.includes("CHECK failed") ? this.say("cores_check") : "");
  }

  /**
   * Returns a map from tests to objections. If a test's failed assertions show the same long number
   * for several bugs, that number is probably a checksum that was copied from the output.
   * `trialsByBug` has the trials of all valid tests for each bug.
   */
  copiedChecksums(trialsByBug) {
    const objections = new Map();
    trialsByBug[0].forEach((trial, i) => {
      const numbers = trialsByBug.map((trials) => trials[i]).filter(({isAssertion}) => isAssertion)
        .flatMap(({said}) => [...new Set(said.match(/Assertion[^]*/)?.[0].match(LONG_NUMBER))]);
      const number = numbers.sort().findLast((one, at) => numbers.indexOf(one) < at);
      if (number) objections.set(trial.test, this.say("copied", {...fieldsOf(trial), number}));
    });
    return objections;
  }

  /** Returns the verdict's part on one bug. Only a failed assertion finds it; a crash does not. */
  bugResult(bug, number, trials) {
    const [finder, ...more] = trials.filter(({isAssertion}) => isAssertion);
    if (finder) {
      const titles = more.map((one) => fieldsOf(one).title).join(", ");
      const also = titles && this.say("also", {titles});
      return {kind: "found",
        text: this.say("is_found", {...bug, ...fieldsOf(finder), number, also}).trimEnd()};
    }
    const crash = trials.find(({hasPassed}) => !hasPassed);
    return {kind: "hidden", text: crash ? this.say("only_crashes", {...fieldsOf(crash), number})
      : this.say("hides", {...bug, number})};
  }

  /**
   * Returns a remark on each test that passes on every core. To find out whether such a test can
   * fail at all, it runs again while the nodes give random false answers.
   */
  async remarksOnIdle(course, idle) {
    const withFalseAnswers = await course.run(testsOf(idle), "lie");
    return idle.map((trial, i) => ({kind: "remark", text:
      this.say(withFalseAnswers[i].hasPassed ? "core_cannot_fail" : "finds_nothing",
        fieldsOf(trial)) +
      (trial.said ? this.say("prints", fieldsOf(trial)) : "")}));
  }
}
