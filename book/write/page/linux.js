// Adapts a learner's code, which is written for Linux, to the page's WebAssembly compiler.
import {codeOf} from "./files.js";

// Matches the type `long`, a literal such as 1000L, or LONG_MAX.
const LONG = /(?<!\blong\s+)\blong\b(?!\s+(?:long|double)\b)|\b\d[\d']*[lL]\b|\bLONG_MAX\b/g;

/**
 * Returns the text with `long` widened to Linux's 64 bits. WebAssembly's has 32, and the
 * microseconds until a deadline would overflow it. Line numbers don't change.
 */
export function withLongOfLinux(text) {
  const code = codeOf(text);
  return text.replace(LONG, (found, at) => code[at] === " " ? found  // in a comment or a string
    : found === "long" ? "long long" : found.replace(/l/i, "$&$&"));  // doubles the L
}

/** Returns the text's system calls that the simulated kernel lacks, as "a(), b()", or "". */
export function missingCalls(text, {calls}) {
  const called = codeOf(text).match(/(?<!\.|->)\b\w+(?=\s*\()/g) || [];
  return (calls?.missing || []).filter((name) => called.includes(name))
    .map((name) => `${name}()`).join(", ");
}
