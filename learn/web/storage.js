// The browser's localStorage, without its exceptions. If it is full or blocked, a value lasts as
// long as the page. kept.js decides what is stored.

const unsaved = new Map();  // The values that localStorage has refused, by key.

/** Returns the text under a key, or null if there is none. */
export function stored(key) {
  try {
    return unsaved.get(key) ?? localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Saves a text, and tries again to save those that were refused before. */
export function store(key, text) {
  unsaved.set(key, text);
  for (const [one, value] of unsaved) {
    try {
      localStorage.setItem(one, value);
      unsaved.delete(one);
    } catch {
      // The value stays in `unsaved`, which isSafe() reports.
    }
  }
}

export function remove(key) {
  unsaved.delete(key);
  try {
    localStorage.removeItem(key);
  } catch {
    // A blocked storage has no such key.
  }
}

/** Returns false if the browser has refused to store something. */
export const isSafe = () => unsaved.size === 0;

export const asObject = (value) => value?.constructor === Object ? value : {};

/** Returns the JSON object under a key, or an empty object if there is none. */
export function parsed(key) {
  try {
    return asObject(JSON.parse(stored(key)));
  } catch {
    return {};
  }
}

/** Returns the keys that begin with `prefix`, without that prefix. */
export function namesAfter(prefix) {
  const keys = new Set(unsaved.keys());
  try {
    for (const key of Object.keys(localStorage)) keys.add(key);
  } catch {
    // The storage is blocked.
  }
  return [...keys].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
}
