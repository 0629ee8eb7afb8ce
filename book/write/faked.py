"""A copy of the web site whose editor has a fake compiler, for tests of the page itself."""
import pathlib
import shutil
import tempfile
from collections.abc import Callable

# Fakes the workers that compile and run tests, which need minutes. A text with "FAILS" fails, one
# with "}x" does not compile, and any other passes. The cluster runs the course's function. The fake
# does not answer while sessionStorage.isHeld is set.
_FAKE = """
Object.defineProperty(navigator, "clipboard", {value: undefined});  // The address has the link.
const {Worker: Thread} = window, wasm = "../live/stage%s.wasm";
let latest = "";
window.Worker = function (name, options) {
  if (!/(builder|runner).js$/.test(name)) return new Thread(name, options);
  let last = Promise.resolve(), isEnded = false;
  async function answer({works: [{text} = {}] = [], tests}) {
    while (sessionStorage.isHeld) await new Promise((done) => setTimeout(done, 20));
    if (tests) return {result: /FAILS/.test(latest)
      ? {test: tests[0], said: "This is false", printed: "", tape: ""} : {tape: ""}};
    latest = text;
    return /}x/.test(text) ? {said: "yours:9:1: error: no x here"}
      : {program: await WebAssembly.compileStreaming(fetch(wasm))};
  }
  return {terminate() { isEnded = true; }, postMessage(request) {
    last = last.then(() => answer(request)).then((data) => isEnded || this.onmessage({data}));
  }};
};
"""


def faked_copy(site: pathlib.Path, stage: str, add_cleanup: Callable[..., None]) -> pathlib.Path:
    """Returns the copy's directory. `stage` is the number of the exercises' stage."""
    scratch = tempfile.TemporaryDirectory()
    add_cleanup(scratch.cleanup)
    copy = pathlib.Path(scratch.name, "site")
    shutil.copytree(site.resolve(), copy,
                    copy_function=lambda old, new: pathlib.Path(new).symlink_to(old))
    # The page loads this script before the others, so the fake takes its place.
    first_script = copy / "live/opened.js"
    first_script.unlink()
    first_script.write_text(_FAKE % stage, "utf-8")
    return copy
