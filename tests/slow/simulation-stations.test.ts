import { stationCells } from "../models/simulation/table-cells.ts";
import { checkTables } from "./check-reference-tables.ts";

// These tables are in their own file so that they run in parallel with the others.
checkTables("the simulator matches the reference tables for single stations", stationCells());
