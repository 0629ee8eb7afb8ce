std::optional<Record> record_at(std::string_view data,
                                FilePosition position,
                                std::uint64_t start) {
  // `data` holds the file's bytes from the offset `start` on.
  const std::string_view rest = data.substr(position.offset - start);
  const std::size_t payload_bytes = u32_at(rest, 0);
  const std::string_view body = rest.substr(kTypeOffset, 1 + payload_bytes);
  if (u32_at(rest, 4) != checksum(position, body)) return std::nullopt;
  return Record{.type = static_cast<RecordType>(body.front()),
                .payload = body.substr(1),
                .bytes = kHeaderBytes + payload_bytes};
}
