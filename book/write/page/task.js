// What the learner reads: the exercises, and what one of them asks for.
import {$, button, tag} from "./dom.js";
import {kept} from "./kept.js";
import {nextLink} from "../live/path.js";

/** The way to the next step of the path. It stands out once this one is done. */
export function leadOn({id, next}) {
  const {isDone} = kept.of(id);
  $("next").replaceChildren(...isDone ? [tag("b", `✓ Done. ${next.opening}`)] : [], nextLink(next));
  $("next").className = isDone ? "done" : "";
}

/** The list of exercises. */
export function offer(exercises, chosen) {
  const choice = $("exercise");
  choice.replaceChildren();
  for (const {id, stage, title} of exercises) {
    const label = `Stage ${stage[5]}: ${stage.slice(7).replaceAll("_", " ")}`;
    if (choice.lastChild?.label !== label) tag("optgroup", "", "", choice).label = label;
    const mark = kept.of(id).isDone ? "✓ " : "";
    tag("option", `${mark}${id} ${title}`, "", choice.lastChild).value = id;
  }
  choice.value = chosen.id;
  leadOn(chosen);
  const done = exercises.filter(({id}) => kept.of(id).isDone).length;
  $("count").textContent = `${done} of ${exercises.length} done`;
}

/** What will be checked, and what has come of it. */
export function claim({tests, elsewhere}, all, passed, failed) {
  $("claims").replaceChildren(...tests.map((name) => tag("li", all[name].claim,
    name === failed ? "failed" : passed.includes(name) ? "passed" : "")),
  ...elsewhere.map((one) => tag("li", `${one} (this test runs only in a terminal)`)));
}

/** An exercise. `takeAway` gets a rule that is to be missed. */
export function describe({id, title, paper, task, contract, helpers, places, hint, plan, solution,
  given, answers, levels, detour}, takeAway) {
  $("title").textContent = `${id} ${title}`;
  $("paper").textContent = detour ? `Linux's manual: ${paper}. ` : `The Raft paper, ${paper}`;
  if (detour) tag("a", "The lesson on it", "", $("paper")).href = `../${detour.replace(/md$/, "html")}`;
  $("words").replaceChildren(...[task, ...contract, ...helpers.map(([head, comment]) =>
    `You can call ${head}: ${comment}`)].map((text) => tag("p", text)));
  $("given").replaceChildren(...given.map(([type, members]) => {
    const line = tag("p", detour ? `: ${members}` : ` {${members}}`);
    line.prepend(tag("b", type));
    return line;
  }));
  $("places").replaceChildren(...places.map(([file, line]) => Object.assign(
    tag("a", file.split("/").pop()), {href: `../${file}.html#L-${line}`, target: "_blank"})));
  $("hint").querySelector("p").textContent = hint;
  $("plan").hidden = !plan.length;
  $("plan").querySelector("ol").replaceChildren(...plan.map((step) => tag("li", step)));
  $("solution").querySelector("pre").textContent = solution;
  $("hint").open = $("plan").open = $("solution").open = false;
  // The first stages have no cluster.
  const wrong = answers.filter(({isRight, scene}) => !isRight && scene);
  $("rules").hidden = !wrong.length && !levels.length;
  $("rules").querySelector("div").replaceChildren(
    ...levels.map(([level, name]) => Object.assign(tag("a", `Play the level “${name}”`, "button"),
      {href: `../levels/#${level}`})),
    ...wrong.map((one) => button(one.rule, () => takeAway(one))));
}
