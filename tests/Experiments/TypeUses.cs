using System.Reflection;
using System.Reflection.Emit;

namespace Gossip.Experiments.Tests;

/// <summary>Which types of an assembly use which others, read from signatures and compiled code. Nested types count as their outermost type.</summary>
internal static class TypeUses
{
    private const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OpCode> s_codes = typeof(OpCodes)
        .GetFields()
        .Select(field => (OpCode)field.GetValue(null)!)
        .ToDictionary(code => code.Value);

    /// <summary>All pairs of a type and another type that it uses, of any assembly.</summary>
    public static IEnumerable<(Type User, Type Used)> Of(Assembly assembly) =>
        assembly
            .GetTypes()
            .SelectMany(type => Named(type).SelectMany(Parts).Select(used => (User: Outermost(type), Used: Outermost(used))))
            .Where(use => use.User != use.Used)
            .Distinct();

    /// <summary>All pairs of a type and a type that its code tests an object for, or casts an object to.</summary>
    public static IEnumerable<(Type User, Type Tested)> Tests(Assembly assembly) =>
        assembly
            .GetTypes()
            .SelectMany(Methods)
            .SelectMany(method =>
                Operands(method)
                    .Where(each => each.Code == OpCodes.Isinst || each.Code == OpCodes.Castclass)
                    .Select(each => (Outermost(method.DeclaringType!), (Type)each.Member))
            )
            .Distinct();

    /// <summary>The types of an assembly whose code reads one of some properties of a type.</summary>
    public static IEnumerable<Type> Readers(Assembly assembly, Type owner, params string[] properties) =>
        assembly
            .GetTypes()
            .SelectMany(Methods)
            .Where(method =>
                Operands(method)
                    .Any(each => each.Member.DeclaringType == owner && properties.Any(name => each.Member.Name == $"get_{name}"))
            )
            .Select(method => Outermost(method.DeclaringType!))
            .Distinct();

    /// <summary>All pairs of a type and a method or constructor that its code calls.</summary>
    public static IEnumerable<(Type User, MethodBase Called)> Calls(Assembly assembly) =>
        from method in assembly.GetTypes().SelectMany(Methods)
        from called in Operands(method).Select(operand => operand.Member).OfType<MethodBase>()
        select (Outermost(method.DeclaringType!), called);

    private static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    private static IEnumerable<MethodBase> Methods(Type type) => [.. type.GetMethods(Declared), .. type.GetConstructors(Declared)];

    private static IEnumerable<Type?> Named(Type type) =>
        [
            type.BaseType,
            .. type.GetInterfaces(),
            .. type.GetFields(Declared).Select(field => field.FieldType),
            .. Methods(type).SelectMany(method => method.GetParameters()).Select(parameter => parameter.ParameterType),
            .. type.GetMethods(Declared).Select(method => method.ReturnType),
            .. Methods(type).SelectMany(Operands).SelectMany(operand => Named(operand.Member)),
        ];

    private static IEnumerable<Type?> Named(MemberInfo member) =>
        member switch
        {
            Type type => [type],
            MethodInfo method => [method.DeclaringType, .. method.GetGenericArguments()],
            _ => [member.DeclaringType],
        };

    /// <summary>A type without its arrays and arguments, and those arguments.</summary>
    private static IEnumerable<Type> Parts(Type? type) =>
        type switch
        {
            null or { IsGenericParameter: true } => [],
            { HasElementType: true } => Parts(type.GetElementType()),
            { IsConstructedGenericType: true } => [type.GetGenericTypeDefinition(), .. type.GenericTypeArguments.SelectMany(Parts)],
            _ => [type],
        };

    /// <summary>The instructions of a method that name a type, a method or a field.</summary>
    private static IEnumerable<(OpCode Code, MemberInfo Member)> Operands(MethodBase method)
    {
        byte[] il = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        Type[] ofType = method.DeclaringType!.GetGenericArguments();
        Type[] ofMethod = method.IsGenericMethod ? method.GetGenericArguments() : [];
        for (int at = 0; at < il.Length; )
        {
            OpCode code = s_codes[il[at] == 0xFE ? (short)(0xFE00 | il[at + 1]) : il[at]];
            at += code.Size;
            if (code.OperandType is OperandType.InlineType or OperandType.InlineMethod or OperandType.InlineField or OperandType.InlineTok)
                yield return (code, method.Module.ResolveMember(BitConverter.ToInt32(il, at), ofType, ofMethod)!);
            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + 4 * BitConverter.ToInt32(il, at),
                _ => 4,
            };
        }
    }
}
