// Tests the code that the web site's page runs in Web Workers: the replicas of a visitor's
// program, and the cluster with a learner's function. A vm context of Node.js stands in for each
// worker. The working directory must be the site's live/.
import assert from "node:assert/strict";
import test from "node:test";
import vm from "node:vm";

const {execute, forget, forgetAll, setProgram} = await import(`${process.cwd()}/replicas.js`);
const {askThread} = await import(`${process.cwd()}/thread.js`);

// A fake Worker. It runs a script from a data: URL, and fails to load any other.
Object.assign(globalThis, {location: {search: "", hash: ""}, Worker: class {
  constructor(url) { this.url = url; }

  postMessage(data) {
    setImmediate(() => {
      if (!this.url.startsWith("data:")) return this.onerror({});
      try {
        if (!this.scope) {
          this.scope = vm.createContext({postMessage: (one) => this.onmessage({data: one})});
          vm.runInContext(decodeURIComponent(this.url.slice(this.url.indexOf(",") + 1)), this.scope);
        }
        this.scope.onmessage({data});
      } catch ({message}) {
        this.onerror({message, lineno: 1, preventDefault() {}});
      }
    });
  }

  terminate() {}
}});

const COUNTER = "let count = 0;\nfunction answer(line) { return ++count; }";

// Applies the command at `index` to the program's replica on node `id`.
const apply = (id, index, line = "inc") => new Promise((done) => execute(id, index, line, done));

function begin(program) {
  forgetAll();
  setProgram(program);
}

for (const [mistake, text] of Object.entries({
  "a typo": COUNTER.replace("++count", "++cuont"),
  "a syntax error": COUNTER.slice(0, -1),
  "another function's name": COUNTER.replace("answer", "apply"),
  "half of a change": COUNTER.replace("return ++count", "++count; throw 1"),
})) {
  test(`a node that comes back while the program has ${mistake} loses no command`, async () => {
    begin(COUNTER);
    for (const index of [1, 2]) await Promise.all([apply(1, index), apply(2, index)]);
    forget(2);
    setProgram(text);
    assert.ok((await apply(1, 3)).error);

    const again = await Promise.all([1, 2, 3].map((index) => apply(2, index)));
    setProgram(COUNTER);
    const next = await Promise.all([apply(1, 4), apply(2, 4)]);

    assert.deepEqual(again.map(({value}) => value), ["1", "2", undefined]);
    assert.deepEqual(next.map(({value}) => value), ["3", "3"]);
  });
}

test("the first replica decides whether a command counts", async () => {
  // The program depends on the clock, so its replicas may disagree.
  begin(`let count = 0;
    function answer(line) {
      ++count;
      if (line === "odd" && Date.now() > ${Date.now() + 50e9}) throw new Error("late");
      return count;
    }`);

  await apply(1, 1, "odd");
  assert.match((await apply(2, 1, "odd")).error, /late/);

  assert.deepEqual([(await apply(1, 2)).value, (await apply(2, 2)).value], ["2", "2"]);
});

test("a variable is shown whatever its name is", async () => {
  for (const name of ["state", "value", "line", "name", "names", "load", "JSON", "postMessage", "größe"]) {
    begin(`const ${name} = {};\nfunction answer(key) { ${name}[key] = 42; }`);
    assert.equal((await apply(1, 1, "call")).state, `${name} {call:42}`);
  }
});

test("a program is told that its function must be named answer", async () => {
  begin("function apply(line) { return line; }");
  assert.match((await apply(1, 1)).error, /^The program needs a function named answer/);
});

test("a cluster whose thread does not load says so, to each request", async () => {
  for (let i = 0; i < 2; i++) {
    await assert.rejects(askThread(null, "GET", "cluster"), {advice: /could not be loaded/});
  }
});
