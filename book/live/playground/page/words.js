// Chooses the words for the prompt's buttons. They come from the engine's help, in which each row
// (a usage) has a `form` such as "put KEY VALUE [at N]". N and M are nodes; NAME is a client.
// `names` has the `keys`, `values` and `clients` that a mission needs.

const verbOf = ({form}) => form.match(/^[a-z ]*[a-z]/)[0];
const COLORS = ["red", "blue", "green"];

/** Returns the words to offer for each placeholder of a form. */
export function examplesOf({nodes}, verb, {keys = [], values: named = []}) {
  const ids = nodes.map(({id}) => id), last = Math.max(0, ...ids);
  const stored = nodes.flatMap(({store}) => Object.entries(store));
  const values = [...named.length ? named : COLORS, ...stored.map(([, value]) => value)];
  const known = [...keys, ...stored.map(([key]) => key)];
  return {
    N: verb === "add" ? [...ids, last + 1, last + 2].filter((id) => id <= 9) : ids, M: ids,
    LINK: [...ids, "to"], KEY: known.length ? known : ["color"],
    VALUE: values, OLD: ["absent", ...values], NEW: values, NAME: ["alice", "bob"],
    SERIAL: [1, 2, 3], TIME: ["100ms", "300ms", "600ms", "1s", "3s", "10s"],
    SIZE: [3, 5], FACT: ["leaders", "store"], LOG: [],
  };
}

export const verbsOf = (usages) => [...new Set(usages.map(verbOf))];

/** Returns the usages of the command with which the text `begun` starts. */
export const usagesOf = (usages, begun) =>
  usages.filter((usage) => `${begun.toLowerCase()} `.startsWith(`${verbOf(usage)} `));

/**
 * Returns whether the help has this command. A mission may permit only some forms of a link, so a
 * form such as "cut N M" must fit as a whole. For any other form, the verb is enough.
 */
export const isInHelp = (usages, command) => usagesOf(usages, command).some(({form}) => {
  if (!/\bM\b/.test(form)) return true;
  const pattern = form.replaceAll("[", "(").replaceAll("]", ")?").replace(/[NM]/g, "\\d");
  return new RegExp(`^${pattern.replaceAll(" ", " ?")}$`).test(command);
});

/** Returns the arguments to offer for these usages. */
export function argumentsOf(usages, cluster, names) {
  return [...new Set(usages.flatMap((usage) => {
    const verb = verbOf(usage), examples = examplesOf(cluster, verb, names);
    const words = usage.form.slice(verb.length).match(/[A-Za-z]+/g) ?? [];
    return words.flatMap((word) => /^[A-Z]/.test(word) ? examples[word] ?? [] : [word]).map(String);
  }))];
}
