// Browsers load no modules from file: URLs. So a page that was opened as a file says how to serve
// it.
if (location.protocol === "file:") {
  addEventListener("load", () => {
    document.body.innerHTML = `<p style="grid-column: 1 / -1; padding: 2rem; font-size: 1.1rem">
      This page needs a web server. In the site's folder, run
      <code>python3 -m http.server --bind 127.0.0.1</code>, and open
      <a href="http://localhost:8000">localhost:8000</a>.
      <a href="../README.html">The chapters</a> can be read without one.</p>`;
  });
}
