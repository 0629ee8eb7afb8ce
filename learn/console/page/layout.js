// Computes the positions in a picture of a cluster. Nodes stand on an ellipse. A node
// that joins later takes the widest gap, so the others keep their places, unless the picture
// is too small for that. A node's "words" are its labels. Sizes are in pixels.

// `isHigh` marks a node in the upper part of the ellipse, except at its very top.
/** @typedef {{x: number, y: number, isHigh?: boolean}} Point */
// A message's path. `at` maps 0..1 to a point on it.
/** @typedef {{length: number, at: (part: number) => Point}} Way */

const TURN = 2 * Math.PI;  // A full circle.
const UNEVEN_MAX = 5;  // In a small picture, the labels of more nodes fit only if gaps are equal.

// Returns the angle of each id, with equal gaps. No node stands at the bottom, where its labels
// would cross its links.
function evenAngles(ids) {
  const shift = ids.length % 2 ? 0 : 0.5;
  return new Map(ids.map((id, i) => [id, ((i + shift) / ids.length - 0.25) * TURN]));
}

export class Layout {
  width = 0;
  height = 0;
  isSmall = false;  // The picture is as narrow as a phone.
  isTight = false;  // Labels must be short.
  isPlain = false;  // For a newcomer, a node shows only its role.
  isSnug = false;  // The nodes use the whole height, and no label stands inside the ring.
  radius = 40;  // The radius of a node.
  /** The center of each node, by id. @type {Object<number, Point>} */
  spots = {};

  #angles = /** @type {Map<number, number>} */ (new Map());
  #laidFor = "";  // The arguments of the last layout.
  #laidFounders = "";  // The ids of the initial members in the last layout.

  // Places the nodes in `box`, and returns whether the layout has changed. `size` is the
  // number of nodes with which the cluster began.
  /** @type {(ids: number[], size: number, box: Element) => boolean} */
  lay(ids, size, box) {
    const {clientWidth: width, clientHeight: height} = box;
    const key = `${width} ${height} ${size} ${ids}`;
    if (key === this.#laidFor || !width) return false;
    this.#laidFor = key;
    const isSmall = width < 600, isFull = ids.length > 6;
    const radius = isSmall ? (isFull ? 20 : 25)
      : Math.min(40, height / (isFull ? 11 : 9));
    // `wide` and `high` are the ellipse's horizontal and vertical radius.
    const wide = isSmall ? width / 2 - 49 : Math.min(width / 2 - 195, 340);
    const high = height / 2 - radius - (isSmall ? 24 : 22);
    // Words beside a node need more room than words below it.
    this.#findAngles(ids, size, isSmall ? wide : wide / 2, high);
    const spots = {}, isCrowded = isSmall && this.#angles.size > UNEVEN_MAX;
    for (const [id, angle] of isCrowded ? evenAngles(this.#clockwise()) : this.#angles) {
      spots[id] = {x: width / 2 + wide * Math.cos(angle),
        y: height / 2 - (isSmall ? 8 : 6) + high * Math.sin(angle),
        isHigh: Math.sin(angle) < -0.25 && Math.abs(Math.cos(angle)) > 0.1};
    }
    Object.assign(this, {width, height, isSmall, isTight: isSmall || isFull, radius, spots});
    if (this.isSnug) this.#stretch();
    return true;
  }

  // Returns the SVG text-anchor of a node's labels, which puts them on its outer side.
  /** @type {(spot: Point) => string} */
  wordsSide(spot) {
    return this.isSmall ? "middle" : spot.x < this.width / 2 - 5 ? "end" : "start";
  }

  /**
   * Returns how far above a node's center its first label stands. A small picture is crowded,
   * so labels are above the `isHigh` nodes, and below the others.
   */
  wordsTop(spot) {
    if (this.isSmall) return spot.isHigh ? this.radius + 15 : -this.radius - 23;
    return Math.abs(spot.x - this.width / 2) < 5 ? 26 : this.isTight ? 4 : 12;
  }

  // Returns a message's path, trimmed so that it covers no label of its two nodes. It runs to the
  // right of the link, so that the two directions don't collide.
  /** @type {(from: number, to: number) => Way} */
  wayOf(from, to) {
    const p = this.spots[from], q = this.spots[to];
    const dx = q.x - p.x, dy = q.y - p.y, length = Math.hypot(dx, dy) || 1;
    const side = this.isSmall ? 7 : 10, near = this.radius + 16;
    // `far` is the distance from the sender, along the link.
    const point = (far) => ({x: p.x + dx / length * far - dy / length * side,
      y: p.y + dy / length * far + dx / length * side});
    const isFree = (far) => {
      const {x, y} = point(far);
      return !this.#coversWords(x, y, p) && !this.#coversWords(x, y, q);
    };
    let start = near, stop = length - near;
    while (start < length / 2 && !isFree(start)) start += 6;
    while (stop > length / 2 && !isFree(stop)) stop -= 6;
    const first = point(start), last = point(stop);
    return {length: stop - start, at: (part) => ({
      x: first.x + (last.x - first.x) * part,
      y: first.y + (last.y - first.y) * part})};
  }

  // Moves the highest and the lowest nodes to the edges, but leaves room for a line of words.
  #stretch() {
    const spots = Object.values(this.spots), margin = this.radius + 27;
    const heights = spots.map(({y}) => y), top = Math.min(...heights);
    const span = Math.max(...heights) - top;
    for (const spot of spots) {
      const part = span < 1 ? 0.5 : (spot.y - top) / span;
      Object.assign(spot, {y: margin + part * (this.height - 2 * margin), isHigh: part < 0.45});
    }
  }

  #findAngles(ids, size, wide, high) {
    // The founders are the initial members. Without a --cluster file, all ids are 1 to 9.
    const isBuiltIn = ids.every((id) => id <= 9);
    const founders = isBuiltIn
      ? Array.from({length: size}, (_, i) => i + 1) : ids;
    const isOld = `${founders}` === this.#laidFounders && [...this.#angles.keys()].every(
      (id) => founders.includes(id) || ids.includes(id));
    if (!isOld) {
      this.#laidFounders = `${founders}`;
      this.#angles = evenAngles(founders);
    }
    for (const id of ids) {
      if (!this.#angles.has(id)) this.#angles.set(id, this.#widestGap(wide, high));
    }
  }

  // Returns the ids in their order around the ellipse, from the first founder on.
  #clockwise() {
    const [first] = this.#angles.values();
    const turned = (id) => (this.#angles.get(id) - first + TURN) % TURN;
    return [...this.#angles.keys()].sort((a, b) => turned(a) - turned(b));
  }

  // Returns the angle in the middle of the widest gap between two neighbours.
  #widestGap(wide, high) {
    const taken = [...this.#angles.values()].map((one) => (one + TURN) % TURN)
      .sort((a, b) => a - b);
    let best = {gap: -1, middle: 0};
    taken.forEach((from, i) => {
      const to = taken[i + 1] ?? taken[0] + TURN;
      const gap = Math.hypot(wide * (Math.cos(to) - Math.cos(from)),
        high * (Math.sin(to) - Math.sin(from)));
      if (gap > best.gap + 1) best = {gap, middle: (from + to) / 2};
    });
    return best.middle;
  }

  // Whether a message at (x, y) would cover the words of a node.
  #coversWords(x, y, spot) {
    const {isSmall, isTight, radius} = this;
    const width = isTight ? 56 : 100, height = 24;  // of a typical message's label
    const near = radius + 16, far = near + 125, side = this.wordsSide(spot);
    const [left, right] = side === "middle" ? [spot.x - 42, spot.x + 42]
      : side === "end" ? [spot.x - far, spot.x - near]
        : [spot.x + near, spot.x + far];
    const top = spot.y - this.wordsTop(spot) - 14;
    const bottom = top + (isSmall ? 18 : isTight ? 40 : 58);
    return x + width / 2 > left && x - width / 2 < right &&
      y + height / 2 > top && y - height / 2 < bottom;
  }
}

/** The layout of the console's own picture. */
export const layout = new Layout();
