/** The most that an import reads from folders. */
export const folderLimits: Readonly<Record<"files" | "bytes", number>> = { files: 2000, bytes: 100_000_000 };

/** Dependencies, build output, and tool state don't describe the system. */
export const ignoredFolder = /^(?:\..*|node_modules|vendor|dist|build|target|__pycache__|venv)$/;
