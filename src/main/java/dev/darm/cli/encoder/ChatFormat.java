package dev.darm.cli.encoder;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways in which families of models want a conversation written. A model's own template is a program in Jinja; it is known by its marks, and not run. */
enum ChatFormat {
    PHI_4("<|im_sep|>", "<|im_start|>%s<|im_sep|>", "<|im_end|>", ""),
    /** Qwen, SmolLM and many more. */
    CHAT_ML("<|im_start|>", "<|im_start|>%s\n", "<|im_end|>", "\n"),
    LLAMA_3("<|start_header_id|>", "<|start_header_id|>%s<|end_header_id|>\n\n", "<|eot_id|>", ""),
    GEMMA("<start_of_turn>", "<start_of_turn>%s\n", "<end_of_turn>", "\n"),
    PHI_4_MINI("<|/tool|> <|end|>", "<|%s|>", "<|end|>", ""),
    PHI_3("<|assistant|> <|end|>", "<|%s|>\n", "<|end|>", "\n"),
    /** Also TinyLlama. */
    ZEPHYR("<|user|> eos_token", "<|%s|>\n", "</s>", "\n");

    /** @param role system, user or assistant */
    record Message(String role, String content) {}

    /** All that its template has, with spaces between. */
    private final String marks;

    private final String opening;

    /** Ends each message, also the model's own. */
    final String closing;

    private final String between;

    ChatFormat(String marks, String opening, String closing, String between) {
        this.marks = marks;
        this.opening = opening;
        this.closing = closing;
        this.between = between;
    }

    static Optional<ChatFormat> of(String template) {
        return Stream.of(values())
                .filter(format -> Stream.of(format.marks.split(" ")).allMatch(template::contains))
                .findFirst();
    }

    /** The messages, and the opening of the model's reply. */
    String prompt(List<Message> messages) {
        StringBuilder text = new StringBuilder();
        String instructions = "";
        for (Message message : messages) {
            // Gemma knows no such role
            if (this == GEMMA && message.role().equals("system")) instructions = message.content() + "\n\n";
            else {
                text.append(opening(message.role()))
                        .append(instructions)
                        .append(message.content())
                        .append(closing)
                        .append(between);
                instructions = "";
            }
        }
        return text.append(opening("assistant")).toString();
    }

    private String opening(String role) {
        return opening.formatted(this == GEMMA && role.equals("assistant") ? "model" : role);
    }
}
