ApplyResult KvStore::apply(const Command& command) {
  if (command.operation == Operation::kCas) {
    // get() takes the lock by itself.
    const std::optional<std::string> present = get(command.key);
    if (present != command.expected) {
      return {.status = ApplyStatus::kConflict, .value = present};
    }
  }
  const std::lock_guard lock(mutex_);
  if (command.operation != Operation::kDelete) {
    values_[command.key] = command.value;
  } else if (values_.erase(command.key) == 0) {
    return {.status = ApplyStatus::kNotFound};
  }
  return {.status = ApplyStatus::kDone};
}
