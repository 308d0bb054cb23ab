import * as fc from "fast-check";

// A fixed default seed keeps property tests deterministic. Set PLIMSOLL_SEED to try other seeds.
fc.configureGlobal({ seed: Number(process.env["PLIMSOLL_SEED"] ?? 1) });
