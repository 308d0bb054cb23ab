import { createContext } from "react";

/**
 * The element that popups render into: the body or the enclosing dialog. A modal dialog makes everything outside it
 * inert.
 */
export const PortalContainer = createContext<HTMLElement | null>(null);
