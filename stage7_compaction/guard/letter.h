// Not a part of the lesson: this path stays for programs that use it.
#include "../../operations/stage7_compaction/guard/letter.h"
