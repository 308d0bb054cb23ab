services:
  api: { scale: 3 }
