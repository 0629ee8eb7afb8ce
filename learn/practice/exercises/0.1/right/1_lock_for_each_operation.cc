// each operation locks in its own way, and frees memory after its unlock
ApplyResult KvStore::apply(const Command& command) {
  auto& values = values_;
  std::string value = command.value;
  if (command.operation == Operation::kPut) {
    const std::scoped_lock lock(mutex_);
    values[command.key].swap(value);
    return {};
  }
  if (command.operation == Operation::kDelete) {
    mutex_.lock();
    const auto node = values.extract(command.key);
    mutex_.unlock();
    if (node.empty()) return {.status = ApplyStatus::kNotFound};
    return {};
  }
  std::unique_lock<std::mutex> lock(mutex_);
  std::optional<std::string> present;
  if (values.contains(command.key)) present = values.at(command.key);
  if (present == command.expected) values[command.key] = std::move(value);
  lock.unlock();
  if (present == command.expected) return {};
  return {.status = ApplyStatus::kConflict, .value = present};
}
