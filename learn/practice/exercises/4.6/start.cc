Result<void> accept_all(int listening, const std::function<void(int)>& take) {
  // accept4() returns a descriptor, or -1 with the reason in errno. Its flags
  // are SOCK_NONBLOCK and SOCK_CLOEXEC. `listening` is non-blocking.
  const int descriptor = ::accept4(listening, nullptr, nullptr, 0);
  if (descriptor < 0) return failure(std::strerror(errno));
  take(descriptor);
  return {};
}
