void Transport::send(Envelope message) {
  practice::not_written_yet();
}
