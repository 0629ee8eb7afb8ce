// Answers a visitor's questions about Raft logs. The C++ of learn/ask/ searches the terms that can
// follow these logs, and runs in a Web Worker, so the page never freezes. Only the latest question
// is answered; stop() terminates a search that takes too long.
import {$} from "../live/dom.js";

const PROGRESS_DELAY_MS = 300;  // The progress line appears only if a search takes longer.

let worker = /** @type {any} */ (null);

export function stop() {
  worker?.terminate();
  worker = null;
  $("busy").hidden = true;
}

/**
 * Returns the answer to a question: see learn/ask/page.h. The promise never settles if another
 * question comes first. `rule` selects a mutant that lacks one of Raft's rules, or is "" for the
 * correct code.
 * @type {(text: string, rule?: string) => Promise<any>}
 */
export async function ask(text, rule = "") {
  if (worker?.isBusy || worker?.rule !== rule) stop();
  worker ||= new Worker(`worker.js#${rule}`, {type: "module"});
  const ownWorker = Object.assign(worker, {rule, isBusy: true});
  $("progress").textContent = "";
  setTimeout(() => { $("busy").hidden = !worker?.isBusy; }, PROGRESS_DELAY_MS);
  const answer = await new Promise((done) => {
    ownWorker.onmessage = ({data}) => {
      if (data.answer) done(data.answer);
      else $("progress").textContent = data.progress;
    };
    ownWorker.onerror = () => done({error: "The search could not be loaded. Reload this page."});
    ownWorker.postMessage(text);
  });
  ownWorker.isBusy = false;
  if (answer.error) stop();  // The worker may have closed itself.
  $("busy").hidden = true;
  return answer;
}
