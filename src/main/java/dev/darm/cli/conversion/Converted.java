package dev.darm.cli.conversion;

/** A piece that comes out of a file. */
sealed interface Converted permits ConvertedText, Omission, Attachment {}
