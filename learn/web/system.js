// The WASI imports (system calls) for C++ that runs as WebAssembly. Only fd_write works, so that
// it can print. Each `true` below means little-endian.
const BAD_FILE = 8;  // WASI's errno EBADF
const IOVEC_BYTES = 8;  // a 32-bit address, followed by a 32-bit size

/** @type {(memory: () => WebAssembly.Memory, print: (text: string) => void) => any} */
export const systemOf = (memory, print) => new Proxy({}, {
  get: (_, name) => (_file, iovecs, count, writtenAddress) => {
    if (name !== "fd_write") return BAD_FILE;
    const {buffer} = memory(), view = new DataView(buffer);
    let bytes = 0;
    for (let at = iovecs; at < iovecs + IOVEC_BYTES * count; at += IOVEC_BYTES) {
      const size = view.getUint32(at + 4, true);
      print(new TextDecoder().decode(new Uint8Array(buffer, view.getUint32(at, true), size)));
      bytes += size;
    }
    view.setUint32(writtenAddress, bytes, true);
    return 0;
  },
});
