import {
  type Contour,
  closed,
  fitPictogram,
  open,
  oval,
  type Pictogram,
  radial,
  rect,
  solid,
} from "./trace-pictogram.ts";

const unitBox = { x: 0, y: 0, width: 100, height: 100 };
const disk = oval(0, 0, 100, 100);
const tile = rect(0, 0, 100, 100, 8);

const rule = (left: number, right: number, y: number): Contour => open([left, y], [right, y]);

const person: Pictogram = [closed([5, 100], [5, 35, 95, 35, 95, 100]), oval(27, 0, 46, 48)];
const cube: Pictogram = [
  closed([50, 0], [100, 25], [100, 75], [50, 100], [0, 75], [0, 25]),
  open([0, 25], [50, 50], [50, 100], [50, 50], [100, 25]),
];

/**
 * Generic symbols, each 100 by 100 units. Unless a glyph is only for a badge, every open line lies on a filled
 * contour, so that it works both as an outline and as white lines on a solid color.
 */
export const glyphs = {
  person,
  people: [
    ...fitPictogram(person, { x: 42, y: 0, width: 58, height: 82 }),
    ...fitPictogram(person, { x: 0, y: 10, width: 66, height: 90 }),
  ],
  laptop: [rect(10, 0, 80, 82, 5), solid(rect(18, 11, 64, 60)), rect(0, 82, 100, 18, 4)],
  desktop: [rect(40, 70, 20, 22), rect(24, 90, 52, 10), rect(0, 0, 100, 74, 5), solid(rect(9, 10, 82, 52))],
  phone: [rect(0, 0, 100, 100, 10), solid(rect(12, 10, 76, 70)), rule(42, 58, 90)],
  server: [0, 35, 70].flatMap((y) => [rect(0, y, 100, 30, 4), rule(14, 52, y + 15), solid(oval(76, y + 12, 8, 6))]),
  database: [closed([0, 14], [100, 14], [100, 86], [100, 105, 0, 105, 0, 86]), oval(0, 0, 100, 28)],
  cloud: [closed([24, 100], [-8, 100, -8, 42, 22, 40], [24, -10, 72, -12, 78, 36], [108, 40, 108, 100, 76, 100])],
  globe: [disk, oval(28, 0, 44, 100), open([0, 50], [100, 50], [50, 50], [50, 0], [50, 100])],
  envelope: [rect(0, 0, 100, 100), open([0, 0], [50, 50], [100, 0])],
  file: [
    closed([0, 0], [68, 0], [100, 26], [100, 100], [0, 100]),
    open([68, 0], [68, 26], [100, 26]),
    ...[48, 64, 80].map((y) => rule(20, 80, y)),
  ],
  folder: [closed([0, 0], [38, 0], [48, 16], [100, 16], [100, 100], [0, 100]), rule(0, 100, 30)],
  browser: [rect(0, 0, 100, 100, 5), rule(0, 100, 24), ...[8, 20, 32].map((x) => solid(oval(x, 9, 6, 6)))],
  firewall: [0, 33, 66].flatMap((y) =>
    (y === 33
      ? [
          [0, 25],
          [25, 50],
          [75, 25],
        ]
      : [
          [0, 50],
          [50, 50],
        ]
    ).map(([x = 0, width = 0]) => rect(x, y, width, 33)),
  ),
  lock: [
    closed([18, 45], [12, -15, 88, -15, 82, 45], [68, 45], [72, 2, 28, 2, 32, 45]),
    rect(0, 42, 100, 58, 8),
    solid(oval(42, 63, 16, 16)),
  ],
  key: [
    closed([40, 40], [100, 40], [100, 78], [86, 78], [86, 60], [40, 60]),
    oval(0, 20, 48, 60),
    solid(oval(12, 42, 13, 16)),
  ],
  shield: [
    closed([50, 0], [100, 16], [100, 70, 80, 85, 50, 100], [20, 85, 0, 70, 0, 16]),
    open([30, 48], [45, 64], [72, 34]),
  ],
  gear: [radial(unitBox, 32, (corner) => (corner % 4 < 2 ? 1 : 0.76)), solid(oval(35, 35, 30, 30))],
  router: [
    disk,
    open([18, 50], [82, 50], [50, 50], [50, 18], [50, 82]),
    open([38, 30], [50, 18], [62, 30]),
    open([38, 70], [50, 82], [62, 70]),
  ],
  switch: [
    tile,
    open([18, 34], [82, 34], [68, 20], [82, 34], [68, 48]),
    open([82, 66], [18, 66], [32, 52], [18, 66], [32, 80]),
  ],
  balancer: [tile, open([14, 50], [86, 50]), open([86, 22], [66, 22], [40, 50], [66, 78], [86, 78])],
  tree: [
    open([14, 70], [14, 50], [86, 50], [86, 70]),
    open([50, 30], [50, 70]),
    ...[rect(32, 0, 36, 30), ...[0, 37, 74].map((x) => rect(x, 70, 26, 26))].map(solid),
  ],
  cycle: [
    open([68, 90], [30, 108, -2, 80, 2, 46], [8, -10, 88, -10, 84, 52]),
    solid(closed([64, 48], [104, 48], [84, 74])),
  ],
  frame: [tile],
  drive: [tile, oval(16, 10, 68, 62), solid(oval(44, 36, 12, 10)), open([22, 86], [44, 56])],
  queue: [0, 35, 70].map((x) => rect(x, 15, 30, 70, 4)),
  clock: [disk, open([50, 20], [50, 52], [72, 64])],
  chart: [rect(0, 55, 28, 45), rect(36, 0, 28, 100), rect(72, 30, 28, 70)],
  printer: [rect(22, 0, 56, 32), rect(0, 30, 100, 48, 6), rect(22, 62, 56, 38)],
  building: [rect(0, 0, 100, 100), ...[16, 40, 64].flatMap((y) => [20, 60].map((x) => solid(rect(x, y, 20, 12))))],
  pin: [closed([50, 100], [-35, -32, 135, -32, 50, 100]), solid(oval(41, 22, 18, 18))],
  image: [tile, open([10, 82], [38, 46], [58, 68], [70, 56], [90, 82]), solid(oval(64, 18, 16, 16))],
  cube,
} as const satisfies Readonly<Record<string, Pictogram>>;

/** The words that name each glyph. The first match wins, so "mail server" is a server. */
const wordsByGlyph: Readonly<Partial<Record<keyof typeof glyphs, string>>> = {
  firewall: "firewall|waf|asa|pix",
  tree: "svc",
  frame: "ns|namespace",
  cycle: "deploy|hpa",
  drive: "hard disk|hard drive|hdd|vhd",
  lock: "lock|padlock|secure|security group|secret|ssl|vpn",
  queue: "queue|topic|stream|mq",
  cube: "pod|container|package|generic node|ds|rs",
  balancer: "balancer|balancing|ing|ingress|gateway|proxy",
  database: "database|db|sql|datastore|disk|drive|volume|pvc?|vol|etcd|sts|cache|memcache|bucket",
  server: "server|fileserver|host|mainframe|rack|storage|nas|supercomputer|vm|virtual machine|node|instance",
  people: "users|people|group|team|community|customers",
  person: "user|person|actor|man|woman|male|female|businessman|admin|administrator|customer|worker|suit|sa",
  laptop: "laptop|notebook|netbook|macbook",
  phone: "phone|iphone|smartphone|mobile|cellphone|tablet|ipad|android|pda",
  desktop: "desktop|pc|computer|workstation|monitor|imac|terminal|client|device|tv",
  browser: "browser|website|web ui|webpage|web page|window|application|app|portal",
  globe: "globe|internet|earth|world|www|web|dns",
  cloud: "cloud",
  envelope: "e?mail|envelope|message|letter",
  folder: "folder|directory",
  file: "file|document|doc|page|report|script|log|list|cm|certificate",
  key: "key|token|credential",
  shield: "shield|security|netpol",
  router: "router|modem|wireless|access point|wifi|antenna",
  switch: "switch|hub|bridge|network",
  clock: "clock|time|timer|schedule|scheduler|scheduled|cronjob",
  gear: "gear|cog|setting|config|configuration|process|service|api|job|control plane|master|kubelet|sched",
  chart: "chart|graph|analytics|metric|dashboard|monitoring",
  printer: "printer|copier|fax|scanner",
  building: "building|office|house|home|factory|data center|business",
  pin: "location|zone|pin",
  image: "image|picture|photo|camera|video",
};

const patterns = Object.entries(wordsByGlyph).map(([name, words]) => ({
  glyph: glyphs[name as keyof typeof glyphs],
  anywhere: new RegExp(`\\b(?:${words})s?\\d?\\b`, "i"),
  whole: new RegExp(`^(?:${words})s?$`, "i"),
}));

/** Returns the glyph that a text names, as a whole or anywhere in it. */
export function findGlyph(text: string, match: "whole" | "anywhere"): Pictogram | undefined {
  return patterns.find((pattern) => pattern[match].test(text))?.glyph;
}

/** The solid shapes that some libraries put behind every symbol. */
export const badges: readonly (readonly [RegExp, Contour])[] = [
  [/kubernetes\.icon/, radial(unitBox, 7)],
  [/^img\/lib\/ibm\//, disk],
  [/hexIcon$/, closed([25, 0], [75, 0], [100, 50], [75, 100], [25, 100], [0, 50])],
  [/(?:resourceIcon|productIcon|\.group(?:2|Center)?|cisco19\.rect)$/, rect(0, 0, 100, 100)],
];
