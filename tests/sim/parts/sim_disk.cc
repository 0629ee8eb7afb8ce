#include "tests/sim/parts/sim_disk.h"

#include <algorithm>
#include <set>

#include "common/check.h"

namespace raft {
namespace {

// Returns the id of the file `name`. If there is none, the process ends as on a
// real disk, and says which `action` has failed.
std::uint64_t require_file(
    const std::map<std::string, SimCell<std::optional<std::uint64_t>>>& names,
    const std::string& name,
    const std::string& action) {
  const auto found = names.find(name);
  if (found == names.end() || !found->second.seen()) {
    fatal("cannot " + action + " " + name + ": the directory has no such file");
  }
  return *found->second.seen();
}

}  // namespace

class SimFile : public File {
 public:
  SimFile(SimDisk& disk, SimDisk::FileId id)
      : disk_(disk), life_(disk.life_), id_(id) {}

  std::uint64_t size() const override { return content().size(); }

  std::string read(std::uint64_t offset, std::size_t size) override {
    return content().read(offset, size);
  }

  void write(std::uint64_t offset, std::string_view data) override {
    disk_.write(content(), offset, data);
  }

  void allocate(std::uint64_t size) override {
    if (!disk_.try_allocate(content(), size)) disk_.crash("no space left");
  }

  // Who asks writes there next, and relies on it that this will not fail.
  bool try_allocate(std::uint64_t size) override {
    return disk_.has_room_to_fill(content(), size) &&
           disk_.try_allocate(content(), size);
  }

  void sync() override { disk_.sync(content()); }

 private:
  SimContent& content() const {
    disk_.check_alive(life_);
    return disk_.contents_.at(id_);
  }

  SimDisk& disk_;
  const std::uint64_t life_;
  const SimDisk::FileId id_;
};

class SimDirectory : public Directory {
 public:
  explicit SimDirectory(SimDisk& disk) : disk_(disk), life_(disk.life_) {}

  std::string path() const override { return "disk"; }

  std::vector<std::string> list() override {
    disk_.check_alive(life_);
    std::vector<std::string> names;
    for (const auto& [name, id] : disk_.names_) {
      if (id.seen()) names.push_back(name);
    }
    return names;
  }

  std::unique_ptr<File> open(const std::string& name) override {
    disk_.check_alive(life_);
    return std::make_unique<SimFile>(disk_, disk_.open(name));
  }

  std::unique_ptr<File> create(const std::string& name) override {
    disk_.check_alive(life_);
    return std::make_unique<SimFile>(disk_, disk_.create(name));
  }

  void rename(const std::string& from, const std::string& to) override {
    disk_.check_alive(life_);
    disk_.rename(from, to);
  }

  void remove(const std::string& name) override {
    // A destructor may clean up while a SimCrash unwinds the stack. A second
    // exception would end the test, whereas a real crash runs no destructor.
    if (!disk_.is_alive_) {
      ++disk_.late_uses_;
      return;
    }
    disk_.check_alive(life_);
    require_file(disk_.names_, name, "remove");
    disk_.set_name(name, std::nullopt);
  }

  void sync() override {
    disk_.check_alive(life_);
    disk_.sync_names();
  }

  std::string note() override {
    disk_.check_alive(life_);
    return disk_.note_;
  }

  void set_note(std::string_view note) override {
    disk_.check_alive(life_);
    disk_.note_ = note;
  }

 private:
  SimDisk& disk_;
  const std::uint64_t life_;
};

std::unique_ptr<Directory> SimDisk::directory() {
  ++life_;
  is_alive_ = true;
  return std::make_unique<SimDirectory>(*this);
}

void SimDisk::stop_process() {
  is_alive_ = false;
  changes_to_crash_ = 0;
  syncs_to_failure_ = 0;
  bytes_left_ = UINT64_MAX;
}

void SimDisk::lose_power() {
  stop_process();
  for (auto& [name, id] : names_) id.lose_power(random_);
  std::erase_if(names_, [](const auto& name) { return !name.second.seen(); });
  std::set<FileId> named;
  for (const auto& [name, id] : names_) named.insert(*id.seen());
  std::erase_if(contents_, [&named](const auto& content) {
    return !named.contains(content.first);
  });
  for (auto& [id, content] : contents_) content.lose_power(random_);
}

std::map<std::string, std::string> SimDisk::contents() const {
  std::map<std::string, std::string> result;
  for (const auto& [name, id] : names_) {
    if (!id.seen()) continue;
    const SimContent& content = contents_.at(*id.seen());
    result[name] = content.read(0, content.size());
  }
  return result;
}

void SimDisk::damage(const std::string& name,
                     std::uint64_t offset,
                     std::string_view bytes) {
  SimContent& content = content_of(name);
  CHECK(offset + bytes.size() <= content.size());
  content.write(offset, bytes);
  content.settle();
}

void SimDisk::flip_bit(const std::string& name, std::uint64_t offset, int bit) {
  std::string byte = content_of(name).read(offset, 1);
  byte.at(0) = static_cast<char>(byte.at(0) ^ 1 << bit);
  damage(name, offset, byte);
}

void SimDisk::cut(const std::string& name, std::uint64_t size) {
  CHECK(size <= content_of(name).size());
  content_of(name).cut(size);
}

void SimDisk::remove(const std::string& name) {
  require_file(names_, name, "remove");
  names_.erase(name);
}

void SimDisk::check_alive(std::uint64_t life) {
  if (is_alive_ && life == life_) return;
  ++late_uses_;
  throw SimCrash{"the process has ended"};
}

void SimDisk::write(SimContent& content,
                    std::uint64_t offset,
                    std::string_view data) {
  const bool is_last = is_last_change();
  if (is_last && random_below(random_, 2) == 0) {
    data = data.substr(0, random_below(random_, data.size() + 1));
  }
  const bool is_full = data.size() > bytes_left_;
  data = data.substr(0, bytes_left_);
  content.write(offset, data);
  bytes_left_ -= data.size();
  if (is_last) crash("crash in a write");
  if (is_full) crash("no space left");
}

bool SimDisk::try_allocate(SimContent& content, std::uint64_t size) {
  const bool is_last = is_last_change();
  const std::uint64_t growth = std::max(content.size(), size) - content.size();
  if (growth > bytes_left_) return false;
  if (growth > 0) content.resize(size);
  bytes_left_ -= growth;
  if (is_last) crash("crash in an allocation");
  return true;
}

bool SimDisk::has_room_to_fill(const SimContent& content,
                               std::uint64_t size) const {
  const std::uint64_t growth = std::max(content.size(), size) - content.size();
  return growth <= bytes_left_ / 2;
}

void SimDisk::sync(SimContent& content) {
  if (is_last_change()) crash("crash in a sync");
  if (!is_failing_sync()) return content.sync();
  content.fail_sync(random_);
  crash("failed sync");
}

void SimDisk::sync_names() {
  if (is_last_change()) crash("crash in a sync of names");
  if (is_failing_sync()) crash("failed sync of names");
  for (auto& [name, id] : names_) id.sync();
}

SimDisk::FileId SimDisk::open(const std::string& name) {
  const auto found = names_.find(name);
  if (found != names_.end() && found->second.seen()) {
    return *found->second.seen();
  }
  return create(name);
}

SimDisk::FileId SimDisk::create(const std::string& name) {
  contents_[++last_id_] = {};
  set_name(name, last_id_);
  return last_id_;
}

// Until the next sync of the names, a loss of power may leave the file with
// either name, with both or with none.
void SimDisk::rename(const std::string& from, const std::string& to) {
  set_name(to, require_file(names_, from, "rename"));
  set_name(from, std::nullopt);
}

void SimDisk::set_name(const std::string& name, std::optional<FileId> id) {
  names_[name].set(id);
  if (is_last_change()) crash("crash in a change of names");
}

// Counts a change; true if the process is to die in it.
bool SimDisk::is_last_change() {
  ++changes_;
  return changes_to_crash_ > 0 && --changes_to_crash_ == 0;
}

bool SimDisk::is_failing_sync() {
  return syncs_to_failure_ > 0 && --syncs_to_failure_ == 0;
}

// Ends the process, whatever it makes of what it is thrown.
void SimDisk::crash(const std::string& reason) {
  is_alive_ = false;
  throw SimCrash{reason};
}

SimContent& SimDisk::content_of(const std::string& name) {
  return contents_.at(require_file(names_, name, "damage"));
}

}  // namespace raft
