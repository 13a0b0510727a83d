package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** YAML as records and settings, with the comments that are sentences. No object is made of it, and an alias of more than a short value is named and not followed. */
final class YamlRecords {

    private static final Pattern COMMENT = Pattern.compile("\\s++#++\\s*+(\\S.{0,200})");
    private static final Pattern SETTING = Pattern.compile(
            "(?!(?i:note|attention|warning|important|caution|example):)(?:- )?[\\w.-]++(?::(?: .*)?|=.*)");
    private static final int LONGEST_REMARK = 300;
    private static final int LONGEST_ALIASED = 200;

    private final List<String> lines;

    /** The values that stand for an anchored one from now on. */
    private final Map<Node, Value> aliased = new IdentityHashMap<>();

    private YamlRecords(List<String> lines) {
        this.lines = lines;
    }

    /** Empty where it is no YAML, as the templates of Helm are not. */
    static Optional<PassagesRead> read(String uri, List<String> lines) {
        try {
            if (hasTooManyValues(parser(lines)))
                return Optional.of(new PassagesRead(
                        List.of(), List.of(new DocumentReader.BadLine(1, RecordPassages.TOO_MANY)), 1));
        } catch (YAMLException | NumberFormatException e) {
            // it is read as text then
            return Optional.empty();
        }
        return values(lines).map(documents -> {
            PassagesRead read = RecordPassages.ofDocuments(uri, documents);
            List<Passage> passages = new ArrayList<>(read.passages());
            passages.addAll(new YamlRecords(lines).comments(uri));
            passages.sort(Comparator.comparingInt(Passage::firstLine));
            return new PassagesRead(passages, read.badLines(), read.objects());
        });
    }

    /** The documents in {@code lines}, which are not too many to be kept; empty where it is no YAML. */
    static Optional<List<Value>> values(List<String> lines) {
        YamlRecords reading = new YamlRecords(lines);
        List<Value> documents = new ArrayList<>();
        try {
            Composer composer = new Composer(parser(lines), new Resolver(), options());
            while (composer.checkNode()) documents.add(reading.value(composer.getNode(), 0));
        } catch (YAMLException | NumberFormatException e) {
            return Optional.empty();
        }
        return Optional.of(documents);
    }

    private static LoaderOptions options() {
        LoaderOptions options = new LoaderOptions();
        options.setNestingDepthLimit(RecordPassages.DEEPEST);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        return options;
    }

    private static ParserImpl parser(List<String> lines) {
        return new ParserImpl(new StreamReader(new StringReader(String.join("\n", lines))), options());
    }

    /** Told before any of them is kept. */
    private static boolean hasTooManyValues(ParserImpl parser) {
        int events = 0;
        while (events <= RecordPassages.MOST_VALUES && !parser.getEvent().is(Event.ID.StreamEnd)) events++;
        return events > RecordPassages.MOST_VALUES;
    }

    /** @param depth within how many others it stands; aliases can make that more than the text shows */
    private Value value(Node node, int depth) {
        int line = node.getStartMark().getLine() + 1;
        if (node.getAnchor() != null && aliased.containsKey(node)) return aliased.get(node);
        if (node.getAnchor() != null) aliased.put(node, new Value.Scalar(line, "as " + node.getAnchor()));
        if (depth > RecordPassages.DEEPEST) return new Value.Scalar(line, "");
        Value value = switch (node) {
            case SequenceNode list ->
                new Value.Items(
                        line,
                        list.getValue().stream()
                                .map(item -> value(item, depth + 1))
                                .toList());
            case MappingNode map ->
                new Value.Fields(
                        line,
                        map.getValue().stream()
                                .map(entry -> field(entry, depth + 1))
                                .toList());
            case ScalarNode scalar
            when !Tag.NULL.equals(scalar.getTag()) ->
                new Value.Scalar(line, scalar.getValue() + remark(scalar.getEndMark()));
            default -> new Value.Scalar(line, "");
        };
        if (node.getAnchor() != null
                && value instanceof Value.Scalar brief
                && brief.text().length() <= LONGEST_ALIASED) aliased.put(node, value);
        return value;
    }

    private Value.Field field(NodeTuple entry, int depth) {
        return new Value.Field(
                entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "", value(entry.getValueNode(), depth));
    }

    /** The comment behind a value, in brackets. */
    private String remark(Mark end) {
        if (end.getLine() >= lines.size() || end.getColumn() == 0) return "";
        String line = lines.get(end.getLine());
        if (line.length() - end.getColumn() > LONGEST_REMARK) return "";
        Matcher comment = COMMENT.matcher(line).region(Math.min(line.length(), end.getColumn()), line.length());
        return comment.matches() ? " (" + comment.group(1).strip() + ")" : "";
    }

    /** The paragraphs of comments that hold a sentence; a setting that is commented out is not in force. */
    private List<Passage> comments(String uri) {
        List<Passage> passages = new ArrayList<>();
        List<String> paragraph = new ArrayList<>();
        for (int at = 0; at <= lines.size(); at++) {
            String line = at < lines.size() ? lines.get(at).strip() : "";
            String said = line.startsWith("#") ? Texts.withoutOpening(line, "# \t") : "";
            boolean setting = SETTING.matcher(said).matches();
            if (!setting && said.codePoints().anyMatch(Character::isLetter)) {
                paragraph.add(said);
                continue;
            }
            String text = String.join("\n", paragraph);
            if (PlainPassages.isProse(text))
                for (Pieces.Piece piece : Pieces.of(text, at - paragraph.size() + 1))
                    passages.add(new Passage(uri, piece.line(), FileTitle.of(uri), piece.text(), Optional.empty()));
            paragraph.clear();
        }
        return passages;
    }
}
