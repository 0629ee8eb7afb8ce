// A web page has no signals. WASI's <signal.h> refuses even to be included.
#pragma once
