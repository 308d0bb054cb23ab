import { checkRandomDesigns } from "./check-random-designs.ts";

// The batches are split over two files so that they run on two cores.
checkRandomDesigns({ firstBatch: 10 });
