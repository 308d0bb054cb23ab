import { expect, test } from "vitest";
import { ratesByConnection, runExample } from "../example-tables.ts";

test("an exact route skips a router that an ordinary block passes through", () => {
  const gatewayRateOf = (header: string) => {
    const example = runExample(`app -> gateway -> api\njourney Buy: ${header} { app -> api }`);
    return ratesByConnection(example)["Gateway → API"];
  };
  expect([gatewayRateOf("writes 60/s"), gatewayRateOf("from app, writes, 60/s")]).toEqual([60, 0]);
});
