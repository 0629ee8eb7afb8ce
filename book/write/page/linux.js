// A socket exercise is written for Linux, but the page compiles it for WebAssembly.
import {codeOf} from "./kept.js";

// The type, a literal such as 1000L, or LONG_MAX.
const LONG = /(?<!\blong\s+)\blong\b(?!\s+(?:long|double)\b)|\b\d[\d']*[lL]\b|\bLONG_MAX\b/g;

/**
 * The text with Linux's `long` of 64 bits. WebAssembly's has 32, and the microseconds until a
 * deadline would overflow it. The lines stay where they are.
 */
export function withLongOfLinux(text) {
  const code = codeOf(text);
  return text.replace(LONG, (found, at) => code[at] === " " ? found  // in a comment or a string
    : found === "long" ? "long long" : found.replace(/l/i, "$&$&"));
}

/** The calls in a text that the simulated kernel lacks, in words; empty if there is none. */
export function missingCalls(text, {calls}) {
  const called = codeOf(text).match(/(?<!\.|->)\b\w+(?=\s*\()/g) || [];
  return (calls?.missing || []).filter((name) => called.includes(name))
    .map((name) => `${name}()`).join(", ");
}
