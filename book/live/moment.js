// Encodes a moment of the cluster's history as a link. The URL's fragment lists the actions on the
// cluster, with their times. All randomness comes from one seed, so opening the link replays the
// same history up to that moment, and pauses there.
import {realAt, view} from "./clock.js";
import {call, isLearners, checksumOf} from "./live_cluster.js";
import {pack, unpack} from "./packed.js";
import {recording} from "./recording.js";

const US_MAX = 30 * 60e6;  // 30 minutes, which take some seconds to replay.

// A learner's function must be compiled before its moment can be replayed, so such a link also has
// a still picture. This replacer for JSON.stringify() keeps only the state that the picture needs:
// it drops four fields that hold past messages and elections, and shortens logs and commands.
const onlyDrawnState = (key, value) => /^(asked|candidates|incoming|leader)$/.test(key) ? undefined
  : key === "log" ? value.slice(-9) : key === "command" ? value?.slice(0, 40)
    : value;

/** Returns the displayed moment as a URL fragment, or "" if the history is longer than US_MAX. */
export async function momentInPicture() {
  // On a busy machine, the events may lag behind the picture's clock.
  const now = Math.round(1000 * Math.min(realAt() + recording.origin, view.heard.now || Infinity));
  const picture =
    isLearners ? JSON.stringify({t: realAt(), state: view.state}, onlyDrawnState) : "null";
  // An action is [time in microseconds, API path, body]. The path "cluster" starts a new cluster.
  const all = (await call("GET", "acts")).filter(([time]) => time <= now);
  const acts = all.slice(all.map(([, path]) => path).lastIndexOf("cluster"));
  const [[began]] = acts, until = now - began;
  const sum = checksumOf(recording.moments.map(({event}) => event), began, now);
  return until > US_MAX ? "" : pack(JSON.stringify({until, sum,
    acts: acts.map(([time, ...act]) => [time - began, ...act]), picture: JSON.parse(picture)}));
}

/**
 * Replays a moment. Returns false if the text is invalid, or from another version of the course.
 */
export async function playMoment(text) {
  try {
    const moment = JSON.parse(await unpack(text));
    if (moment.until <= US_MAX) return await call("PUT", "acts", moment);
  } catch {
    // The link is truncated or malformed.
  }
  await call("POST", "cluster");  // Starts a new cluster instead.
  return false;
}
