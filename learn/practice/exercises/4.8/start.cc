bool HttpRequestReader::read_data() {
  // rest() is the input that has arrived and is not used yet. Adding to taken_
  // uses it up. data_bytes_ is yours to change.
  request_.body += rest();
  taken_ += rest().size();
  part_ = is_chunked_ ? Part::kDataEnd : Part::kWhole;
  return true;
}

bool HttpRequestReader::read_chunk_size() {
  const auto line = take_chunk_line();
  if (!line) return false;
  const std::string_view digits = trimmed(line->substr(0, line->find(';')));
  const auto size = number_in(digits, 0, SIZE_MAX, 16);
  if (!size || !line->starts_with(digits)) {
    return fail(400, "a chunk's size is not a valid number");
  }
  if (request_.body.size() + *size > body_bytes_max_) return fail_too_large();
  data_bytes_ = *size;
  part_ = *size == 0 ? Part::kTrailers : Part::kData;
  return count_extra(line->size() - digits.size());
}
