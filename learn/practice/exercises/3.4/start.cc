AppendEntries RaftNode::make_append_entries(Progress& progress) {
  practice::not_written_yet();
}
