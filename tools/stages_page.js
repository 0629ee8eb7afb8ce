// The script of the page of stages_html.py. It shows only the section that the URL names, and makes
// the chooser of stages work. Without it, the page shows all sections.
const main = document.querySelector("main"), list = document.getElementById("parts");
const sections = [...main.children].filter((one) => one.matches("section"));

function showSection() {
  const isWhole = main.classList.toggle("whole", location.hash === "#all");
  const shown = sections.find(({id}) => `#${id}` === location.hash) ?? sections[0];
  for (const one of sections) one.hidden = !isWhole && one !== shown;
  for (const link of list.querySelectorAll("a")) {
    const isCurrent = link.hash === (isWhole ? "#all" : `#${shown?.dataset.entry}`);
    link.removeAttribute("aria-current");
    if (!isCurrent) continue;
    link.setAttribute("aria-current", "true");
    list.scrollTo(link.offsetLeft - (list.clientWidth - link.offsetWidth) / 2,
      link.offsetTop - (list.clientHeight - link.offsetHeight) / 2);
  }
  scrollTo(0, 0);
}

// Opens the page that compares the chosen stages. If there is none beside this page, it shows the
// command that writes one. The stage before stage 0 has the number -1.
function compare(event) {
  event.preventDefault();
  const {elements, dataset: {siblings}} = event.target;
  const [first, second] = [elements.from, elements.to].map(({value}) => Number(value));
  const stages = second - first === 1 ? [second] : [first, second];
  if (siblings === "all" || siblings === "steps" && stages.length === 1) {
    location.href = `${stages.join("-")}.html`;
    return;
  }
  const note = document.getElementById("command");
  note.querySelector("code").textContent =
    `python3 tools/stages.py diff ${stages.join(" ")} --html`;
  note.hidden = false;
}

const form = document.forms[0];
form.hidden = false;
form.onsubmit = compare;
// The first stage always stays before the second, and only stage 0 is compared with nothing.
const {from, to} = form.elements;
from.onchange = () => {
  if (from.value < 0 || Number(to.value) <= from.value) to.value = Number(from.value) + 1;
};
to.onchange = () => {
  if (from.value < 0 || Number(to.value) <= from.value) from.value = to.value - 1;
};
new ResizeObserver(() =>
  document.documentElement.style.setProperty("--list", `${list.offsetHeight}px`)).observe(list);
addEventListener("hashchange", showSection);
showSection();
