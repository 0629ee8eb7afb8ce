// Replaces tests/support/subject.h in a hunt's page. A hunt shows no subject of
// a failed comparison, so CppUnit's macros stay as they are.
#pragma once
