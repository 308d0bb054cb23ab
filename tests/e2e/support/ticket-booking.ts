/** Returns a design file with 11 components and 10 connections, laid out on the default placement grid. */
export function ticketBooking(ratePerSecond: number | null = null): string {
  const components: readonly (readonly [id: string, kind: string, name: string, column: number, row: number])[] = [
    ["fans", "client", "Fans", 0, 1],
    ["cdn", "cdn", "CDN", 1, 2],
    ["gateway", "api-gateway", "API gateway", 1, 1],
    ["search", "service", "Search API", 2, 0],
    ["elastic", "search-index", "Elasticsearch", 3, 0],
    ["booking", "service", "Booking API", 2, 1],
    ["redis", "cache", "Redis", 3, 1],
    ["pg", "relational-database", "PostgreSQL", 3, 2],
    ["kafka", "stream", "Kafka", 2, 3],
    ["mail", "worker", "Mail worker", 3, 3],
    ["ses", "notification-provider", "Amazon SES", 3, 4],
  ];
  const connections = [
    ["fans", "cdn"],
    ["fans", "gateway"],
    ["gateway", "search"],
    ["search", "elastic"],
    ["gateway", "booking"],
    ["booking", "redis"],
    ["booking", "pg"],
    ["booking", "kafka"],
    ["kafka", "mail"],
    ["mail", "ses"],
  ];
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: "Ticket booking",
    journeys: ratePerSecond === null ? [] : [{ id: "book", source: "fans", ratePerSecond }],
    nodes: components.map(([id, kind, name, column, row]) => ({
      id,
      kind,
      name,
      position: { x: column * 294, y: row * 114 },
    })),
    edges: connections.map(([source, target], index) => ({ id: `e${index}`, source, target })),
  });
}
