services:
  reports: { image: acme/reports, scale: "${REPORTS}" }
