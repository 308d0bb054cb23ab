import fc from "fast-check";

// A property that names no seed of its own gets this one: a run fails for what was changed, and not by chance. PLIMSOLL_SEED tries others.
fc.configureGlobal({ seed: Number(process.env["PLIMSOLL_SEED"] ?? 1) });
