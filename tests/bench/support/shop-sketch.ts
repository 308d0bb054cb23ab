/** Returns a sketch in three zones, with a journey block for every ten components. Its shops share pricing services. */
export function shopSketch(componentCount: number): string {
  const shops = Array.from(
    { length: componentCount / 10 },
    (_, i) => `
app${i} (client) reads 200/s -> gw${i} (api gateway) -> catalog${i} (service) x3, orders${i} (service) x3 on m7g.large
catalog${i} -> cache${i} (redis) 90% hit rate, catalogdb${i} (postgres)
orders${i} -> pricing${i} (service) x2, ordersdb${i} (postgres) with a standby
orders${i} ~> events${i} (kafka) -> mailer${i} (worker) x2
journey Checkout${i}: writes 20/s p99 < 1s {
  app${i} -> orders${i} -> pricing${i}
  orders${i} -> ordersdb${i}: save order
  orders${i} ~> events${i}${i === 0 ? "" : `\n  orders${i} -> pricing${i >> 1}`}
}`,
  );
  return `design (3 zones)${shops.join("")}\n`;
}
