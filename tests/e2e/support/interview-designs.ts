/** A typical interview design, as quick add lines for keyboard tests and as a list of calls for pointer tests. */
export interface InterviewDesign {
  readonly name: string;
  readonly lines: readonly string[];
  /** Each call connects an existing component to a new one of the given type. The design starts with a client. */
  readonly calls: readonly (readonly [from: string, kind: string])[];
}

const parseCalls = (text: string) =>
  text.split("; ").flatMap((group) => {
    const [from = "", to = ""] = group.split(" > ");
    return to.split(", ").map((kind) => [from, kind] as const);
  });

export const interviewDesigns: readonly InterviewDesign[] = [
  {
    name: "a ticket shop",
    lines: [
      "fans 1k/s -> cdn, gw",
      "gw -> search api x2: search, booking api x4: book",
      "search api -> elastic",
      "booking api -> redis: hold seat, stripe, pg # No seat is sold twice",
      "pg => replica",
      "booking api ~> kafka -> mail worker x8 -> ses",
    ],
    calls: parseCalls(
      "Client > CDN, API gateway; API gateway > Service, Service; Service 1 > Search index; Service 2 > Cache, Payment provider, Relational database, Queue; Relational database > Read replica; Queue > Worker; Worker > Notification provider",
    ),
  },
  {
    name: "a chat",
    lines: [
      "phones 1k/s -> lb -> websocket gateway x3 -> chat service x4",
      "chat service -> presence (redis), messages (cassandra)",
      "chat service ~> kafka -> push worker x8 -> push (notification)",
      "phones -> cdn -> photos (s3)",
      "websocket gateway ..> phones: new message",
    ],
    calls: parseCalls(
      "Client > Load balancer, CDN; CDN > Object storage; Load balancer > WebSocket gateway; WebSocket gateway > Service; Service > Cache, Wide-column store, Queue; Queue > Worker; Worker > Notification provider",
    ),
  },
  {
    name: "a rate limiter",
    lines: [
      "apps 1k/s -> lb -> gw x2 -> limiter",
      "limiter -> counters (redis): INCR, api x4: allowed",
      "api -> pg",
      "limiter # 100 a minute for each key",
    ],
    calls: parseCalls(
      "Client > Load balancer; Load balancer > API gateway; API gateway > Rate limiter; Rate limiter > Cache, Service; Service > Relational database",
    ),
  },
];
