// Creates a WebAssembly instance for one test. So each test has fresh memory, and a JavaScript
// exception can end it anywhere. By default, all system calls (WASI) but fd_write fail.
const BAD_FILE = 8;  // WASI's EBADF.

/**
 * Returns the exports of a new instance. `page` has the functions that its C++ imports, and `more`
 * has further system calls. print(text, file descriptor) gets its output.
 * @returns {any}
 */
export function instanceOf(module, page, print, more = {}) {
  const decoder = new TextDecoder();
  const system = {
    ...more,
    fd_write(file, parts, count, written) {
      const {buffer} = host.memory, view = new DataView(buffer);
      let total = 0;
      // Each part is an iovec: a 32-bit address and a 32-bit size.
      for (let at = parts; at < parts + 8 * count; at += 8) {
        const [start, size] = [view.getUint32(at, true), view.getUint32(at + 4, true)];
        const bytes = new Uint8Array(buffer, start, size);
        print(decoder.decode(bytes, {stream: true}), file);
        total += bytes.length;
      }
      view.setUint32(written, total, true);
      return 0;
    },
  };
  const host = new WebAssembly.Instance(module, {page, wasi_snapshot_preview1: new Proxy(
    system, {get: (all, name) => all[name] || (() => BAD_FILE)})}).exports;
  return host;
}
