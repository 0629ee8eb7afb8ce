"""What a server without a built-in launcher needs to start a local cluster."""

# The program that starts the cluster, and the web page that it serves.
LAUNCHER = ["//learn/console:launcher", "//learn/console:page"]
