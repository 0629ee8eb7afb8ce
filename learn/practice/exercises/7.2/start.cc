Result<std::uint64_t> write_snapshot(Directory& directory,
                                     const LogOwner& owner,
                                     EntryId last,
                                     const KvSnapshot& snapshot,
                                     const std::atomic<bool>* gives_up) {
  SnapshotWriter writer(directory);  // Creates the file kUnfinishedName.
  directory.rename(kUnfinishedName, snapshot_name(last.index));
  if (!write_records(writer, owner, last, snapshot, gives_up)) {
    return failure("the snapshot could not be written");
  }
  return writer.start().offset;  // The file's size.
}
