// wait for all of the data
bool HttpRequestReader::read_data() {
  if (rest().size() < data_bytes_) return false;
  request_.body += rest().substr(0, data_bytes_);
  taken_ += data_bytes_;
  part_ = is_chunked_ ? Part::kDataEnd : Part::kWhole;
  return true;
}
