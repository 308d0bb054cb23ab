import { otherCells } from "../models/simulation/table-cells.ts";
import { checkTables } from "./check-tables.ts";

checkTables(
  "the simulator matches the tables of load balancing, joins, caches, rate limits, and tandems",
  otherCells(),
);
