void RaftNode::handle(NodeId from, const InstallSnapshot& args) {
  practice::not_written_yet();
}

bool RaftNode::install(EntryId last) {
  practice::not_written_yet();
}
