services:
  billing: { image: acme/billing, scale: "${COUNT}", cpus: "${CPUS}", environment: [CACHE_HOST] }
