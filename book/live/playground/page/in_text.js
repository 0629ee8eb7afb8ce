// Plays the playground scripts that text.py has marked in a page of text. Each plays when it comes
// near the viewport. Until then, or if its engine fails to load, the page shows its recorded
// output.
import {button, tag} from "./dom.js";
import {Screen} from "./screen.js";
import {Session} from "./session.js";

const isPhone = matchMedia("(pointer: coarse)").matches;

async function play(box) {
  const {program, script, before, isSetUp} = JSON.parse(box.dataset.run);
  const session = new Session(program), screen = new Screen(box, session);
  await screen.play(script, before);
  session.close();  // Frees the worker: a page has many runs, and a visitor continues few of them.
  if (isSetUp) return;  // Continuing from a question's set-up would reveal the answer.
  const offer = tag("p", "", "offer", box);
  offer.append(button("Take over this cluster", async () => {
    offer.firstChild.disabled = true;
    const input = await screen.takeOver().finally(() => { offer.firstChild.disabled = false; });
    offer.remove();
    if (!isPhone) input.focus({preventScroll: true});
    box.scrollIntoView({block: "nearest"});
  }));
}

const observer = new IntersectionObserver((changes) => {
  for (const {target} of changes.filter(({isIntersecting}) => isIntersecting)) {
    observer.unobserve(target);
    play(target).catch(({message}) =>
      tag("small", `${message} This is its recording.`, "", target));
  }
}, {rootMargin: "600px"});
for (const box of document.querySelectorAll("[data-run]")) observer.observe(box);
