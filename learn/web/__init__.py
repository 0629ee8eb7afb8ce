"""Code shared by the levels (./play levels) and the web site, which both run C++ in a browser."""
