// Plays each playground script that text.py has marked in a page, once it nears the viewport.
// Until then, or if its WebAssembly fails to load, the page shows its recorded output.
import {button, tag} from "./dom.js";
import {Screen} from "./screen.js";
import {Session} from "./session.js";

const isPhone = matchMedia("(pointer: coarse)").matches;

async function play(box) {
  const {program, script, before, isSetUp} = JSON.parse(box.dataset.run);
  const session = new Session(program), screen = new Screen(box, session);
  await screen.play(script, before);  // `before` runs first, and is not shown.
  session.close();  // Frees its Web Worker until the visitor takes over.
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
