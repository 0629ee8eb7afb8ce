"""The release that this tree becomes: --version and the packages have it."""

VERSION = "1.0.0"
