import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["concurrency", "memoryBytes", "coldStartMs"],
  alternatives: "Node.js, Go, Spring Boot, AWS Lambda, Cloud Run, Azure Functions",
} satisfies KindDetails;
