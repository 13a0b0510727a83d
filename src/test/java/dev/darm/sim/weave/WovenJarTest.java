package dev.darm.sim.weave;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Weaves a small program ahead of time. */
class WovenJarTest {

    private static final MethodTypeDesc NUMBER = MethodTypeDesc.of(ConstantDescs.CD_long);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    /** A class whose one method returns what {@code owner.method()} does. */
    private static byte[] asking(String name, String owner, String method) {
        return ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        type -> type.withMethodBody(
                                "number",
                                NUMBER,
                                ClassFile.ACC_STATIC,
                                code -> code.invokestatic(ClassDesc.of(owner), method, NUMBER)
                                        .lreturn()));
    }

    private Path woven(Map<String, byte[]> files) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MULTI_RELEASE, "true");
        Path program = folder.resolve("shop.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(program), manifest)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new JarEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
        Path woven = folder.resolve("woven.jar");
        WovenJar.write(program, woven);
        return woven;
    }

    @Test
    void itHasTheClassesThatChangeInTheVersionThatThisJavaLoads() throws IOException {
        Path woven = woven(Map.of(
                "shop/Till.class", asking("shop.Till", "shop.Shelf", "number"),
                "META-INF/versions/11/shop/Till.class", asking("shop.Till", "java.lang.System", "nanoTime"),
                "shop/Door.class", asking("shop.Door", "java.lang.System", "nanoTime"),
                "META-INF/versions/11/shop/Door.class", asking("shop.Door", "shop.Shelf", "number"),
                "shop/prices.txt", new byte[] {1}));

        try (JarFile jar = new JarFile(woven.toFile())) {
            assertThat(jar.stream().map(JarEntry::getName)).containsExactly(JarFile.MANIFEST_NAME, "shop/Till.class");
            byte[] till = jar.getInputStream(jar.getEntry("shop/Till.class")).readAllBytes();
            assertThat(new String(till, StandardCharsets.ISO_8859_1)).contains("dev/darm/sim/weave/Seam");
        }
    }

    @Test
    void itNoLongerFitsOnceItsProgramIsBuiltAnew() throws IOException {
        Path woven = woven(Map.of());
        Path program = folder.resolve("shop.jar");
        Files.setLastModifiedTime(woven, Files.getLastModifiedTime(program));
        assertThat(WovenJar.fits(woven)).isTrue();

        Files.setLastModifiedTime(program, FileTime.fromMillis(0));

        assertThat(WovenJar.fits(woven)).isFalse();
    }
}
